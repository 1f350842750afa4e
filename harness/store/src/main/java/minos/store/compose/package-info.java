/**
 * Reads files of Docker Compose: what each service needs to run as a node. Read {@link
 * minos.store.compose.ComposeFile} first.
 */
@NullMarked
package minos.store.compose;

import org.jspecify.annotations.NullMarked;
