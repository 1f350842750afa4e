/**
 * {@code minos flaws}: the catalogue of bugs that can be planted in the reference store. Read
 * {@link minos.app.flaws.FlawsCommand} first.
 */
@NullMarked
package minos.app.flaws;

import org.jspecify.annotations.NullMarked;
