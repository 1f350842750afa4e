/**
 * Known Raft bugs (flaws). Each is a subclass that breaks exactly one of the {@link
 * minos.raft.RaftRules}. {@code --flaw CM01} plants a flaw in a server, to prove that Minos detects
 * it. Servers without that option never load this package. Read {@link minos.raft.flaw.Flaw} first.
 *
 * <p>To add a flaw, list it in a class such as {@code ElectionFlaws}, and write a test scenario
 * that exposes it.
 */
@NullMarked
package minos.raft.flaw;

import org.jspecify.annotations.NullMarked;
