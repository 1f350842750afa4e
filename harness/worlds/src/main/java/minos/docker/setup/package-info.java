/**
 * Checks what this machine can run, and installs Docker and the base image on Debian and Ubuntu.
 * Imports {@code docker} and {@code time}. Read {@link minos.docker.setup.Doctor} first.
 */
@NullMarked
package minos.docker.setup;

import org.jspecify.annotations.NullMarked;
