/**
 * Translates operations into requests to the reference store, in any world. Read {@link
 * minos.systems.kv.KvOperationTranslator} first.
 */
@NullMarked
package minos.systems.kv;

import org.jspecify.annotations.NullMarked;
