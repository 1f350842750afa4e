/**
 * Creates containers, and makes hosts and nodes of them. Read {@link
 * minos.docker.node.ContainerNode} first.
 */
@NullMarked
package minos.docker.node;

import org.jspecify.annotations.NullMarked;
