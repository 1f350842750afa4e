/**
 * Containers as hosts. Only this package and its subpackages use Testcontainers and the Docker API.
 * It contains the types for systems under test, on which the subpackages build. Read {@link
 * minos.docker.Containers} first.
 */
@NullMarked
package minos.docker;

import org.jspecify.annotations.NullMarked;
