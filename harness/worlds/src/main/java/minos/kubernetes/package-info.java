/** Pods as hosts, reached by the kubectl of the user. Read {@link minos.kubernetes.Pods} first. */
@NullMarked
package minos.kubernetes;

import org.jspecify.annotations.NullMarked;
