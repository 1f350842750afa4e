package minos.check.proof;

/**
 * A linearization of the operations on one object. It omits failed operations, and may omit
 * operations of unknown outcome.
 *
 * @param object the object's number in the columns
 * @param order operations, by their numbers in the columns
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Witness(int object, int[] order) {}
