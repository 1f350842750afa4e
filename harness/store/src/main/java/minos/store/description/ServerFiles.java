package minos.store.description;

import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import minos.cluster.StoredFiles;
import minos.host.cluster.FileGlob;
import minos.host.cluster.ServerLocation;
import minos.store.request.FileTemplate;
import minos.store.request.Placeholders;
import minos.store.request.TextTemplate;

/**
 * Describes the files of a server.
 *
 * @param logs files with its messages, collected after each run
 * @param data folders in a container that disk faults strike; empty for all volumes
 * @param stored patterns of the files that faults may damage
 * @param templates files that it gets before it starts
 */
public record ServerFiles(
    List<TextTemplate> logs,
    List<String> data,
    Map<StoredFiles.Kind, List<TextTemplate>> stored,
    List<FileTemplate> templates) {

  /** Tells whether a file, named relative to {@code {data}} or in full, is of a kind. */
  public BiPredicate<StoredFiles.Kind, String> layout(ServerLocation server) {
    return (kind, name) ->
        stored.getOrDefault(kind, List.of()).stream()
            .map(pattern -> new FileGlob(pattern.fill(Placeholders.values(server))))
            .anyMatch(pattern -> pattern.matches(server.data().resolve(name)));
  }
}
