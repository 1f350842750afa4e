/**
 * {@code minos shrink}: finds the smallest run that still fails, in the simulation or with the
 * user's programs. Uses only the public types of {@link minos.cli}.
 */
@NullMarked
package minos.cli.shrink;

import org.jspecify.annotations.NullMarked;
