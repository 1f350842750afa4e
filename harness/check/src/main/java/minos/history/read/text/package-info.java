/**
 * Reads bytes for the parsers: by line, byte by byte with positions, or on a fast path for simple
 * values. Format-independent. Read {@link minos.history.read.text.TextInput} first.
 */
@NullMarked
package minos.history.read.text;

import org.jspecify.annotations.NullMarked;
