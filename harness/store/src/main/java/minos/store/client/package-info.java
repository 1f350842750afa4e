/**
 * The clients that send the requests of a description, or use its client program. Read {@link
 * minos.store.client.DescribedStoreClient} first.
 */
@NullMarked
package minos.store.client;

import org.jspecify.annotations.NullMarked;
