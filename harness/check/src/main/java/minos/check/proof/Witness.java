package minos.check.proof;

/**
 * An order of all operations on one object that explains their results, and so proves the object
 * linearizable. It omits failed operations, and may omit operations of unknown outcome.
 *
 * @param object the object's number in the columns
 * @param order operations, by their numbers in the columns
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Witness(int object, int[] order) {}
