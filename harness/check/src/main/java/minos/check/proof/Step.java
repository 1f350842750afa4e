package minos.check.proof;

import minos.history.Operation;

/**
 * One step of a linearization.
 *
 * @param state describes the object's state after the operation
 */
public record Step(Operation operation, String state) {}
