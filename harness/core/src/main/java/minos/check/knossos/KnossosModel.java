package minos.check.knossos;

import minos.model.NilReads;
import org.jspecify.annotations.Nullable;

/**
 * The model that Knossos checks a history against.
 *
 * @param modelName its name in {@code minos.model}
 * @param initial the initial value; null for nil
 * @param nilReads how to interpret a read that returned null
 */
public record KnossosModel(String modelName, @Nullable Object initial, NilReads nilReads) {}
