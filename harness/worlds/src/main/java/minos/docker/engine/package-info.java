/**
 * Finds the engine, and reads, labels and removes what it holds. Read {@link
 * minos.docker.engine.DockerSettings} first.
 */
@NullMarked
package minos.docker.engine;

import org.jspecify.annotations.NullMarked;
