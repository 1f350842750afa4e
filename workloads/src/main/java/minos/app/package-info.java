/**
 * The commands that only the application has, each in a package below this one, and the lists of
 * its commands and workloads. Workloads, systems and the gallery do not import them.
 */
@NullMarked
package minos.app;

import org.jspecify.annotations.NullMarked;
