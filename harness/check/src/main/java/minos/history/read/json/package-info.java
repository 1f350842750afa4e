/**
 * Parses histories in JSON: one event per line, or whole documents. Read {@link
 * minos.history.read.json.JsonLinesReader} first.
 */
@NullMarked
package minos.history.read.json;

import org.jspecify.annotations.NullMarked;
