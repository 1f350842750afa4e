/** The JSON files that Minos stores, and the check of their versions. Imports nothing of Minos. */
@NullMarked
package minos.schema;

import org.jspecify.annotations.NullMarked;
