/**
 * Reads the stack traces of crashes, sanitizers and hangs, and makes a {@link
 * minos.outcome.stack.Signature} of them.
 */
@NullMarked
package minos.outcome.stack;

import org.jspecify.annotations.NullMarked;
