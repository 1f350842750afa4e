/**
 * Hosts that Minos reaches by running a shell on them, such as machines and pods. Read {@link
 * minos.host.remote.RemoteHost} first.
 */
@NullMarked
package minos.host.remote;

import org.jspecify.annotations.NullMarked;
