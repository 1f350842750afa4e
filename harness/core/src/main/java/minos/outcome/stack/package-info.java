/**
 * Parses the stack traces of crashes, sanitizers and hangs into a {@link
 * minos.outcome.stack.Signature}.
 */
@NullMarked
package minos.outcome.stack;

import org.jspecify.annotations.NullMarked;
