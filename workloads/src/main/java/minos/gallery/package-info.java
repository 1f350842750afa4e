/**
 * The gallery: real stores, in versions with and without a known bug. Minos fetches and tests them,
 * and recognizes the bugs. Read {@link minos.gallery.GallerySystem} first.
 */
@NullMarked
package minos.gallery;

import org.jspecify.annotations.NullMarked;
