/**
 * Old names of classes in {@code minos.systems}. They keep copies of {@code minos.target.Etcd}
 * compiling; the tutorial recommended copying it before version 0.2.0.
 */
@NullMarked
package minos.target;

import org.jspecify.annotations.NullMarked;
