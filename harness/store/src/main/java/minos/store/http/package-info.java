/** HTTP for the clients of stores: it never repeats a request, and costs little processor time. */
@NullMarked
package minos.store.http;

import org.jspecify.annotations.NullMarked;
