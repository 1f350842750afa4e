/** Reads and writes the files of runs. Read {@link minos.results.RunFolder} first. */
@NullMarked
package minos.results;

import org.jspecify.annotations.NullMarked;
