/**
 * Derives the dependencies between transactions on lists or registers, and reports the anomalies
 * that need no cycle. Read {@link minos.check.anomaly.dependency.DependencyFinder} first.
 */
@NullMarked
package minos.check.anomaly.dependency;

import org.jspecify.annotations.NullMarked;
