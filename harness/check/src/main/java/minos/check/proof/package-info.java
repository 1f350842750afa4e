/**
 * Proofs of verdicts, and their verifiers: a linearization ({@link minos.check.proof.Witness}), or
 * a contradiction by a named rule ({@link minos.check.proof.Certificate}). Depends on models and
 * histories, but not on the algorithms that find the proofs. Read {@link
 * minos.check.proof.Certificate} first.
 */
@NullMarked
package minos.check.proof;

import org.jspecify.annotations.NullMarked;
