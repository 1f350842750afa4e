package minos.store.compose;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.docker.image.ImageDefaults;
import minos.host.ServerFile;
import minos.local.Folders;

/** The container that Docker Compose would create for a service from its image. */
public record ComposeContainer(ComposeService service, ImageDefaults image) {
  private static final int COPIED_FILES_MAX = 50;
  private static final long COPIED_BYTES_MAX = 4L << 20;

  /**
   * The entry point and its arguments. Overriding the entry point also discards the image's
   * arguments.
   */
  public List<String> command() {
    List<String> argv = new ArrayList<>(service.program().entrypoint().orElse(image.entrypoint()));
    List<String> defaultArguments =
        service.program().entrypoint().isPresent() ? List.of() : image.arguments();
    argv.addAll(service.program().command().orElse(defaultArguments));
    return argv;
  }

  /** Whether the service replaces the command of the image. */
  public boolean hasOwnCommand() {
    return service.program().entrypoint().isPresent() || service.program().command().isPresent();
  }

  /**
   * The folders that may hold data: service volumes, image volumes, and writable mounts of empty
   * local folders. Each run replaces them with empty volumes.
   */
  public List<String> volumes() {
    List<ComposeService.Mount> writable =
        service.mounts().stream().filter(mount -> !mount.readOnly()).toList();
    Set<String> mountTargets =
        service.mounts().stream().map(ComposeService.Mount::target).collect(Collectors.toSet());
    Stream<String> serviceVolumes =
        writable.stream().filter(mount -> !isBindMount(mount)).map(ComposeService.Mount::target);
    Stream<String> emptyLocalFolders =
        writable.stream()
            .filter(mount -> isBindMount(mount) && isMissingOrEmpty(Path.of(mount.source())))
            .map(ComposeService.Mount::target);
    Stream<String> imageVolumes = image.volumes().stream().filter(it -> !mountTargets.contains(it));
    return Stream.of(serviceVolumes, emptyLocalFolders, imageVolumes).flatMap(it -> it).toList();
  }

  private static boolean isBindMount(ComposeService.Mount mount) {
    return !mount.source().isEmpty();
  }

  private static boolean isReadOnlyFolder(ComposeService.Mount mount) {
    return mount.readOnly() && Files.isDirectory(Path.of(mount.source()));
  }

  static boolean isMissingOrEmpty(Path folder) {
    try {
      return !Files.exists(folder) || Folders.children(folder).isEmpty();
    } catch (IOException e) {
      return false; // The path is a file.
    }
  }

  /**
   * Returns the local files to mount read-only, by their paths in the container.
   *
   * @param dataFolders the folders that get empty volumes
   * @param copiedFiles the files that are copied into the container instead of being mounted
   */
  public Map<String, String> readOnlyMounts(
      List<String> dataFolders, List<ServerFile> copiedFiles) {
    Map<String, String> readOnly = new LinkedHashMap<>();
    for (ComposeService.Mount mount : bindMountsExcept(dataFolders)) {
      boolean hasCopiedFile =
          copiedFiles.stream().anyMatch(file -> file.path().startsWith(mount.target()));
      if (!hasCopiedFile || isReadOnlyFolder(mount)) {
        readOnly.put(mount.target(), mount.source());
      }
    }
    return readOnly;
  }

  /**
   * Returns the writable local files to copy, so that a run never changes the originals. Large
   * folders are mounted read-only instead.
   */
  public List<ServerFile> filesToCopy(List<String> dataFolders) {
    return bindMountsExcept(dataFolders).stream()
        .filter(mount -> !mount.readOnly())
        .flatMap(mount -> filesToCopy(Path.of(mount.source()), Path.of(mount.target())).stream())
        .toList();
  }

  private static List<ServerFile> filesToCopy(Path source, Path target) {
    try (Stream<Path> all = Files.walk(source, FileVisitOption.FOLLOW_LINKS)) {
      List<Path> files = all.filter(Files::isRegularFile).limit(COPIED_FILES_MAX + 1).toList();
      if (files.size() > COPIED_FILES_MAX
          || files.stream().mapToLong(file -> file.toFile().length()).sum() > COPIED_BYTES_MAX) {
        return List.of();
      }
      return ServerFile.copies(files, source, target);
    } catch (IOException | UncheckedIOException e) {
      return List.of(); // Mount the source instead: the engine may have permission to read it.
    }
  }

  private List<ComposeService.Mount> bindMountsExcept(List<String> dataFolders) {
    return service.mounts().stream()
        .filter(mount ->
            isBindMount(mount) && !dataFolders.contains(Path.of(mount.target()).toString()))
        .toList();
  }
}
