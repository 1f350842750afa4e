/**
 * What happens inside a cluster during a run: messages, node events, operations and faults on one
 * timeline. Depends on {@code run} and lower packages. Read {@link minos.trace.RunTrace} first.
 */
@NullMarked
package minos.trace;

import org.jspecify.annotations.NullMarked;
