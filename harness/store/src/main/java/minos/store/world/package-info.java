/**
 * Starts a store's servers in each environment: processes, containers, machines or pods. Read
 * {@link minos.store.world.StoreWorld} first.
 */
@NullMarked
package minos.store.world;

import org.jspecify.annotations.NullMarked;
