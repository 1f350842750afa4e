/**
 * Pulls and inspects images, and builds the one with the tools of faults. Read {@link
 * minos.docker.image.ToolsImage} first.
 */
@NullMarked
package minos.docker.image;

import org.jspecify.annotations.NullMarked;
