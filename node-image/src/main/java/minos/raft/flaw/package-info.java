/**
 * Known Raft bugs: each is one class that breaks exactly one of the {@link minos.raft.RaftRules}.
 * {@code --flaw CM01} starts a server with one, to prove that Minos detects it. Servers without
 * that option never load this package. Read {@link minos.raft.flaw.Flaw} first.
 *
 * <p>A new flaw needs one class here, one line in {@link minos.raft.flaw.Flaws}, and a scenario in
 * the tests that shows the difference.
 */
@NullMarked
package minos.raft.flaw;

import org.jspecify.annotations.NullMarked;
