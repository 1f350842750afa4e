/**
 * Plans suites and evaluates their results: cases, order, shards, budget, verdict. Pure: reads no
 * file and no clock, and runs nothing. Read {@link minos.suite.Suite} first. Subpackages include
 * {@code file} (suites as YAML) and {@code report} (for CI).
 */
@NullMarked
package minos.suite;

import org.jspecify.annotations.NullMarked;
