/**
 * Plain programs on this machine as nodes and clients, without containers or root. Read {@link
 * minos.process.ClusterPrograms} first; {@code message} and {@code relay} provide their network.
 */
@NullMarked
package minos.process;

import org.jspecify.annotations.NullMarked;
