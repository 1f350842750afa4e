/**
 * The gallery: real stores in versions with a known bug and without it, which Minos fetches, tests
 * and recognizes. Read {@link minos.gallery.GallerySystem} first.
 */
@NullMarked
package minos.gallery;

import org.jspecify.annotations.NullMarked;
