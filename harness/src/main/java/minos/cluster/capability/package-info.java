/**
 * One small interface for each thing that a {@link minos.cluster.Cluster} or a {@link
 * minos.cluster.SystemUnderTest} can do. Both inherit their methods from here; code that needs only
 * one of them asks for that one. Read {@link minos.cluster.capability.WorldSupport} first.
 */
@NullMarked
package minos.cluster.capability;

import org.jspecify.annotations.NullMarked;
