/**
 * Containers as hosts; the only packages that use Testcontainers and the API of Docker. This one
 * has the types for systems under test, on which the packages below it build. Read {@link
 * minos.docker.Containers} first.
 */
@NullMarked
package minos.docker;

import org.jspecify.annotations.NullMarked;
