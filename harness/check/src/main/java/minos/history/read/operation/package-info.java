/**
 * Converts records of whole operations, with a start and an end time, to events: those of
 * porcupine's users, of its HTML page, and of etcd's robustness tests. Read {@link
 * minos.history.read.operation.OperationRecordParser} first.
 */
@NullMarked
package minos.history.read.operation;

import org.jspecify.annotations.NullMarked;
