/**
 * Simulated stores for the models, isolation levels and checks that {@link
 * minos.check.hard.HistoryShape.Kind} lacks. Read {@link minos.app.bench.stores.SubjectTable}
 * first.
 */
@NullMarked
package minos.app.bench.stores;

import org.jspecify.annotations.NullMarked;
