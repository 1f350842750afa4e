/**
 * {@code minos suite} and {@code minos merge}: load suites, run their cases within the budget, and
 * store the results. The logic that needs no files or processes is in {@link minos.suite}. Uses
 * only the public types of {@link minos.cli}. Start reading at {@link
 * minos.cli.suite.SuiteExecution}.
 */
@NullMarked
package minos.cli.suite;

import org.jspecify.annotations.NullMarked;
