/**
 * Finds the Docker engine, and reads, labels and removes its objects. Read {@link
 * minos.docker.engine.DockerSettings} first.
 */
@NullMarked
package minos.docker.engine;

import org.jspecify.annotations.NullMarked;
