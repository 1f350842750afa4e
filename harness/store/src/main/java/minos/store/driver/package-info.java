/**
 * The built-in clients for common protocols, so that a store description needs no client program.
 * Read {@link minos.store.driver.StoreProtocol} first.
 */
@NullMarked
package minos.store.driver;

import org.jspecify.annotations.NullMarked;
