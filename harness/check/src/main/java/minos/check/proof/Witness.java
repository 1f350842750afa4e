package minos.check.proof;

/**
 * An order of all operations on one object that explains their results, and so proves the object
 * linearizable. It has no failed operations, and of those of unknown outcome only some.
 *
 * @param object its number in the columns
 * @param order operations, by their numbers in the columns
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Witness(int object, int[] order) {}
