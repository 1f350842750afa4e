/** Decides what a suite does next, without doing it. Begin with {@link SuiteScheduler}. */
@NullMarked
package minos.suite.schedule;

import org.jspecify.annotations.NullMarked;
