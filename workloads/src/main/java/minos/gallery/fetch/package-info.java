/**
 * Fetches packages from public registries with their own clients, and keeps them in a cache. Read
 * {@link minos.gallery.fetch.StoreCache} first.
 */
@NullMarked
package minos.gallery.fetch;

import org.jspecify.annotations.NullMarked;
