/**
 * Checks histories while operations still arrive, and keeps only the events needed to check later
 * ones. Read {@link minos.check.online.LinearizabilityMonitor} first, then {@link
 * minos.check.online.AdaptiveObjectMonitor} and the two ways that it chooses from.
 */
@NullMarked
package minos.check.online;

import org.jspecify.annotations.NullMarked;
