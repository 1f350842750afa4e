/**
 * Known Raft bugs: each is a subclass that breaks exactly one of the {@link minos.raft.RaftRules}.
 * {@code --flaw CM01} starts a server with one, to prove that Minos detects it. Servers without
 * that option never load this package. Read {@link minos.raft.flaw.Flaw} first.
 *
 * <p>A new flaw needs an entry in the list of its family, such as {@code ElectionFlaws}, and a
 * scenario in the tests that shows the difference.
 */
@NullMarked
package minos.raft.flaw;

import org.jspecify.annotations.NullMarked;
