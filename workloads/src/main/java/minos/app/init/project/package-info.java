/**
 * Reads the files of a user's project and drafts a store description from them. First: {@link
 * minos.app.init.project.StoreProject}. Imports only {@code minos.systems.compose}.
 */
@NullMarked
package minos.app.init.project;

import org.jspecify.annotations.NullMarked;
