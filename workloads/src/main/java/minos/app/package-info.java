/**
 * The application's own commands, one per subpackage, and the lists of its commands and workloads.
 * Workloads, systems and the gallery do not import them.
 */
@NullMarked
package minos.app;

import org.jspecify.annotations.NullMarked;
