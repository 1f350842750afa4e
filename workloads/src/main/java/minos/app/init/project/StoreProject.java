package minos.app.init.project;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import minos.yaml.MalformedYamlException;

/**
 * The facts about a store that the files of its project show.
 *
 * @param name of its folder
 * @param compose its compose file, if that starts a cluster or there is no Dockerfile
 * @param image its Dockerfile
 * @param start how to start a server without a container
 * @param composeMistake why its compose file cannot be used
 */
public record StoreProject(
    String name,
    Optional<ComposeCluster> compose,
    Optional<DockerfileFacts> image,
    Optional<StartCommand> start,
    SourceFindings source,
    Optional<String> composeMistake) {

  public static StoreProject of(Path folder) throws IOException {
    ProjectFiles files = new ProjectFiles(folder.toAbsolutePath().normalize());
    Optional<DockerfileFacts> image = files.text(DockerfileFacts.NAME).map(DockerfileFacts::of);
    Optional<ComposeCluster> compose = Optional.empty();
    Optional<String> mistake = Optional.empty();
    try {
      compose = ComposeCluster.in(files.folder());
    } catch (MalformedYamlException e) {
      mistake = Optional.of(String.valueOf(e.getMessage()));
    }
    return new StoreProject(
        String.valueOf(files.folder().getFileName()),
        compose.filter(it -> it.isCluster() || image.isEmpty()),
        image,
        new StartCommandFinder(files).find(),
        SourceScanner.scan(files),
        mistake);
  }

  /** The command that builds the server, if it runs without a container. */
  public Optional<String> build() {
    return start.map(StartCommand::build).filter(it -> !it.isEmpty() && !hasContainers());
  }

  private boolean hasContainers() {
    return image.isPresent() || compose.isPresent();
  }
}
