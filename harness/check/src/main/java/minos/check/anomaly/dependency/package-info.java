/**
 * Derives the dependencies between transactions on lists or registers, and reports non-cycle
 * anomalies. Read {@link minos.check.anomaly.dependency.DependencyFinder} first.
 */
@NullMarked
package minos.check.anomaly.dependency;

import org.jspecify.annotations.NullMarked;
