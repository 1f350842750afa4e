/**
 * Checks histories while operations still arrive, and keeps only the events needed to check later
 * ones. Read {@link minos.check.online.LinearizabilityMonitor} first, then {@link
 * minos.check.online.AdaptiveObjectMonitor} and its two delegates.
 */
@NullMarked
package minos.check.online;

import org.jspecify.annotations.NullMarked;
