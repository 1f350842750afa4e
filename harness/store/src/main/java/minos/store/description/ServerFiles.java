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
 * @param dataFolders the folders in a container that disk faults affect; empty for all volumes
 * @param globsByKind patterns of the files that faults may damage
 * @param templates the files that are created for the server before it starts
 */
public record ServerFiles(
    List<TextTemplate> logs,
    List<String> dataFolders,
    Map<StoredFiles.Kind, List<TextTemplate>> globsByKind,
    List<FileTemplate> templates) {

  /**
   * Returns a predicate that tests a file's kind. Paths may be absolute or relative to the server's
   * data folder.
   */
  public BiPredicate<StoredFiles.Kind, String> kindMatcher(ServerLocation server) {
    Map<StoredFiles.Kind, List<PathMatcher>> patterns = new EnumMap<>(StoredFiles.Kind.class);
    globsByKind.forEach((kind, globs) ->
        patterns.put(
            kind,
            globs.stream()
                .map(text -> new FileGlob(text.fill(Placeholders.values(server))).matcher())
                .toList()));
    return (kind, name) ->
        patterns.getOrDefault(kind, List.of()).stream()
            .anyMatch(pattern -> pattern.matches(server.dataFolder().resolve(name)));
  }
}
