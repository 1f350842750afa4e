package minos.check.proof;

import minos.history.Operation;

/**
 * An operation in an order that explains a history.
 *
 * @param state a description of the object's state after the operation
 */
public record Step(Operation operation, String state) {}
