/**
 * Pulls and inspects images, and builds the image with the fault injection tools. Read {@link
 * minos.docker.image.ToolsImage} first.
 */
@NullMarked
package minos.docker.image;

import org.jspecify.annotations.NullMarked;
