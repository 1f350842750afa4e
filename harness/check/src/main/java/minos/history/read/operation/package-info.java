/**
 * Converts records of whole operations, with a start and an end time, to events. The records come
 * from porcupine's users, its HTML page, or etcd's robustness tests. Read {@link
 * minos.history.read.operation.OperationRecordParser} first.
 */
@NullMarked
package minos.history.read.operation;

import org.jspecify.annotations.NullMarked;
