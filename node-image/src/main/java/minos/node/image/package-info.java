/**
 * The files of the container image, with a small Java runtime. Read {@link
 * minos.node.image.ImageBuildContext} first.
 */
@NullMarked
package minos.node.image;

import org.jspecify.annotations.NullMarked;
