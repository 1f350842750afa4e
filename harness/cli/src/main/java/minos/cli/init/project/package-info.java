/**
 * Drafts a store description from the files of a user's project. Start with {@link
 * minos.cli.init.project.DescriptionDraft}.
 */
@NullMarked
package minos.cli.init.project;

import org.jspecify.annotations.NullMarked;
