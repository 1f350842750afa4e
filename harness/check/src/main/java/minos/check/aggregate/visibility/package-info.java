/**
 * Checks of Jepsen's workloads that ask which writes a read may see, and in which order: monotonic,
 * causal, causal-reverse, sequential, dirty-read and Adya's G2. One class for each.
 */
@NullMarked
package minos.check.aggregate.visibility;

import org.jspecify.annotations.NullMarked;
