/**
 * Proofs of verdicts, and the checks that confirm them: an order that explains all operations
 * ({@link minos.check.proof.Witness}), or a contradiction by a named rule ({@link
 * minos.check.proof.Certificate}). Knows models and histories, but none of the algorithms that find
 * either. Read {@link minos.check.proof.Certificate} first.
 */
@NullMarked
package minos.check.proof;

import org.jspecify.annotations.NullMarked;
