/**
 * Text utilities, such as tables, typo suggestions and the command name. Read {@link
 * minos.text.TextTable} first.
 */
@NullMarked
package minos.text;

import org.jspecify.annotations.NullMarked;
