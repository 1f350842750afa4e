/**
 * Parses store descriptions; each error names its line. Read {@link
 * minos.store.parse.StoreDescriptionParser} first.
 */
@NullMarked
package minos.store.parse;

import org.jspecify.annotations.NullMarked;
