/** Parses suite files in YAML, with file and line in every error message. */
@NullMarked
package minos.suite.file;

import org.jspecify.annotations.NullMarked;
