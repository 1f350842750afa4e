/**
 * Drafts a store description from the files of a user's project. Start with {@link
 * minos.app.init.project.DescriptionDraft}.
 */
@NullMarked
package minos.app.init.project;

import org.jspecify.annotations.NullMarked;
