/**
 * The application's commands (one per subpackage), and the registries of commands and workloads.
 * Workloads, systems and the gallery do not import these packages.
 */
@NullMarked
package minos.app;

import org.jspecify.annotations.NullMarked;
