/**
 * Clients that send a store description's requests, or delegate to its client program. Read {@link
 * minos.store.client.DescribedStoreClient} first.
 */
@NullMarked
package minos.store.client;

import org.jspecify.annotations.NullMarked;
