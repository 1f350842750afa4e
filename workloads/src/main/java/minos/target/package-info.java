/**
 * Old names of classes in {@code minos.systems}. Before version 0.2.0, the tutorial told users to
 * copy {@code minos.target.Etcd}. Their copies need these names to compile.
 */
@NullMarked
package minos.target;

import org.jspecify.annotations.NullMarked;
