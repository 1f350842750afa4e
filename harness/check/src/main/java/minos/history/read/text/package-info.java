/**
 * Reads bytes for the parsers: by line, one by one with their position, or fast where values are
 * plain. Knows no format. Read {@link minos.history.read.text.TextInput} first.
 */
@NullMarked
package minos.history.read.text;

import org.jspecify.annotations.NullMarked;
