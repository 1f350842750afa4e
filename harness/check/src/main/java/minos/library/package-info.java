/**
 * The Java API: {@link minos.library.Histories} builds or reads a history, and {@link
 * minos.library.LinearizabilityCheck} checks it. Jackson is needed only to read files.
 */
@NullMarked
package minos.library;

import org.jspecify.annotations.NullMarked;
