/**
 * Tests a Testcontainers cluster through the store's Java driver. Begin with {@link
 * minos.testcontainers.ContainerStore}.
 */
@NullMarked
package minos.testcontainers;

import org.jspecify.annotations.NullMarked;
