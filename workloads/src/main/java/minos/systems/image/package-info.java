/**
 * The files of the container image, with a small Java runtime. Read {@link
 * minos.systems.image.ImageBuildContext} first.
 */
@NullMarked
package minos.systems.image;

import org.jspecify.annotations.NullMarked;
