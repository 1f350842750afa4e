package minos.check.proof;

import minos.history.Operation;

/**
 * An operation in an order that explains a history, and the state of the object after it.
 *
 * @param state of the object after it, in words
 */
public record Step(Operation operation, String state) {}
