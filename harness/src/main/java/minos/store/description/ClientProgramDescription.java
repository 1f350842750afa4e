package minos.store.description;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import minos.store.request.StoreOperation;
import minos.store.request.TextTemplate;

/**
 * Describes a client program: its command, and the operations that it supports.
 *
 * @param place file and line of the command, for error messages
 * @param folder working directory
 */
public record ClientProgramDescription(
    String place, Path folder, List<TextTemplate> words, Set<StoreOperation> operations) {}
