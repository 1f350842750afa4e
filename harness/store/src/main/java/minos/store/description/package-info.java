/**
 * What a store description says, as values. Read {@link minos.store.description.StoreDescription}
 * first.
 */
@NullMarked
package minos.store.description;

import org.jspecify.annotations.NullMarked;
