/** A low-CPU HTTP client that never retries. */
@NullMarked
package minos.store.http;

import org.jspecify.annotations.NullMarked;
