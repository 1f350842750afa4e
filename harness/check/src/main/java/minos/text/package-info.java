/**
 * Text for people: tables, the closest match of a mistyped name, the name of the program. Read
 * {@link minos.text.TextTable} first.
 */
@NullMarked
package minos.text;

import org.jspecify.annotations.NullMarked;
