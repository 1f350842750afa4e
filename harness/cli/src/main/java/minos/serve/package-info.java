/**
 * {@code minos serve}: shows the results folder in a browser, read-only. Read {@link
 * minos.serve.PageRouter} first.
 */
@NullMarked
package minos.serve;

import org.jspecify.annotations.NullMarked;
