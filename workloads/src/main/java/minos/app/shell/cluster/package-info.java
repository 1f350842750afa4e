/**
 * The cluster of a shell: started by the shell itself, or running elsewhere. Read {@link
 * minos.app.shell.cluster.ShellCluster} first.
 */
@NullMarked
package minos.app.shell.cluster;

import org.jspecify.annotations.NullMarked;
