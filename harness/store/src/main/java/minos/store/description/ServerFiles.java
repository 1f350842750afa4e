package minos.store.description;

import java.nio.file.PathMatcher;
import java.util.EnumMap;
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
 * @param logs the files with its log messages, collected after each run
 * @param data the folders in a container that disk faults affect; empty for all volumes
 * @param stored patterns of the files that faults may damage
 * @param templates the files that are created for the server before it starts
 */
public record ServerFiles(
    List<TextTemplate> logs,
    List<String> data,
    Map<StoredFiles.Kind, List<TextTemplate>> stored,
    List<FileTemplate> templates) {

  /**
   * Returns a predicate that tests whether a file, given by an absolute path or relative to {@code
   * {data}}, is of a given kind.
   */
  public BiPredicate<StoredFiles.Kind, String> layout(ServerLocation server) {
    Map<StoredFiles.Kind, List<PathMatcher>> patterns = new EnumMap<>(StoredFiles.Kind.class);
    stored.forEach((kind, texts) ->
        patterns.put(
            kind,
            texts.stream()
                .map(text -> new FileGlob(text.fill(Placeholders.values(server))).matcher())
                .toList()));
    return (kind, name) ->
        patterns.getOrDefault(kind, List.of()).stream()
            .anyMatch(pattern -> pattern.matches(server.data().resolve(name)));
  }
}
