/** The parsed store description. Read {@link minos.store.description.StoreDescription} first. */
@NullMarked
package minos.store.description;

import org.jspecify.annotations.NullMarked;
