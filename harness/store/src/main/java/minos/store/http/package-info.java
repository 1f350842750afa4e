/** An HTTP client for stores that never retries and uses little CPU. */
@NullMarked
package minos.store.http;

import org.jspecify.annotations.NullMarked;
