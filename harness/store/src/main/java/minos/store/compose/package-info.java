/**
 * Reads Docker Compose files, to run their services as nodes. Read {@link
 * minos.store.compose.ComposeFile} first.
 */
@NullMarked
package minos.store.compose;

import org.jspecify.annotations.NullMarked;
