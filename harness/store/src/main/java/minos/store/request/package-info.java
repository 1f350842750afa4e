/**
 * The requests and commands of a store description: fills their placeholders, sends them, and
 * interprets the answers. Read {@link minos.store.request.RequestDescription} first.
 */
@NullMarked
package minos.store.request;

import org.jspecify.annotations.NullMarked;
