/** The shared JSON mapper, and helpers for JSON trees. Imports no other Minos package. */
@NullMarked
package minos.json;

import org.jspecify.annotations.NullMarked;
