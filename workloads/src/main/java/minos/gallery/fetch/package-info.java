/**
 * Fetches and caches packages, using each registry's standard client. Read {@link
 * minos.gallery.fetch.StoreCache} first.
 */
@NullMarked
package minos.gallery.fetch;

import org.jspecify.annotations.NullMarked;
