/**
 * Creates containers, and wraps them as hosts and nodes. Read {@link
 * minos.docker.node.ContainerNode} first.
 */
@NullMarked
package minos.docker.node;

import org.jspecify.annotations.NullMarked;
