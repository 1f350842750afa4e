/**
 * Summaries of all runs in a results folder: listed, searched, sorted and pruned. Read {@link
 * minos.results.runs.RunIndex} first.
 */
@NullMarked
package minos.results.runs;

import org.jspecify.annotations.NullMarked;
