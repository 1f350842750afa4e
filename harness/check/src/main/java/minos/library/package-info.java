/**
 * Checks histories from Java: {@link minos.library.Histories} makes or reads one, and {@link
 * minos.library.LinearizabilityCheck} checks it. Only reading a file needs Jackson.
 */
@NullMarked
package minos.library;

import org.jspecify.annotations.NullMarked;
