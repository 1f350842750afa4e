/**
 * Generators of operations: pure values, with all randomness from a seed. Imports {@code history}
 * only. Read {@link minos.generate.Generator} first.
 */
@NullMarked
package minos.generate;

import org.jspecify.annotations.NullMarked;
