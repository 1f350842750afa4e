/**
 * Starts the servers of a description in each world. Read {@link minos.store.world.StoreWorld}
 * first.
 */
@NullMarked
package minos.store.world;

import org.jspecify.annotations.NullMarked;
