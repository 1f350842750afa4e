/** Programs of the course CS3700. Read {@link minos.systems.cs3700.Cs3700Protocol} first. */
@NullMarked
package minos.systems.cs3700;

import org.jspecify.annotations.NullMarked;
