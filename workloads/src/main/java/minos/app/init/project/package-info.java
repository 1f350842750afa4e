/**
 * Reads the files of a user's project and drafts a store description from them. First: {@link
 * minos.app.init.project.DescriptionDraft}.
 */
@NullMarked
package minos.app.init.project;

import org.jspecify.annotations.NullMarked;
