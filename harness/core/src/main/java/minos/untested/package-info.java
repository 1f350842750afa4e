/** What a run could have tested and did not. Read {@link minos.untested.NotTested} first. */
@NullMarked
package minos.untested;

import org.jspecify.annotations.NullMarked;
