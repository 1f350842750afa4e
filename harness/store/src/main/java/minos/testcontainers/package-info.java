/**
 * Tests a cluster that the user has described with Testcontainers, through the Java driver of its
 * store. Begin with {@link minos.testcontainers.ContainerStore}.
 */
@NullMarked
package minos.testcontainers;

import org.jspecify.annotations.NullMarked;
