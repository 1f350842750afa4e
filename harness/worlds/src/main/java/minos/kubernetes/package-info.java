/** Pods as hosts, accessed through the user's kubectl. Read {@link minos.kubernetes.Pods} first. */
@NullMarked
package minos.kubernetes;

import org.jspecify.annotations.NullMarked;
