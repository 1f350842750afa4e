/** The one JSON mapper, and trees. Imports nothing of Minos. */
@NullMarked
package minos.json;

import org.jspecify.annotations.NullMarked;
