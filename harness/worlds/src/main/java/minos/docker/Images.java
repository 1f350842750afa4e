package minos.docker;

import com.github.dockerjava.api.command.BuildImageCmd;
import com.github.dockerjava.api.command.BuildImageResultCallback;
import com.github.dockerjava.api.command.InspectImageResponse;
import com.github.dockerjava.api.exception.BadRequestException;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.BuildResponseItem;
import com.github.dockerjava.api.model.Image;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import minos.cluster.ClusterFailed;
import minos.cluster.StartProgress;
import minos.docker.engine.DockerLabels;
import minos.docker.engine.TemporaryFolders;
import minos.docker.image.BuildContextArchive;
import minos.docker.image.BuildOutput;
import minos.local.Folders;
import minos.log.MinosLog;
import minos.text.MinosCommandName;

/** Finds and builds images on a Docker engine. */
public final class Images {
  private static final MinosLog LOG = MinosLog.of(Images.class);

  /** The default base image for nodes. */
  public static final String BASE = "debian:bookworm-slim";

  /** Matches the start of {@code Step 3/9 : RUN ...} in the output of a build. */
  private static final Pattern STEP_LINE = Pattern.compile("Step (\\d+)/(\\d+) ");

  private static final long BUILD_MINUTES_MAX = 15;
  private static final int SHORT_ID_CHARS = 12;

  private Images() {}

  /** The id of an image by its name, if the engine has it. */
  public static Optional<String> id(Engine engine, String name) {
    return inspect(engine, name).map(image -> String.valueOf(image.getId()));
  }

  /** The names of the images that Minos built. */
  public static List<String> built(Engine engine) {
    return engine.client().listImagesCmd().withLabelFilter(DockerLabels.FINGERPRINT).exec().stream()
        .flatMap(Images::tags)
        .sorted()
        .toList();
  }

  /**
   * Builds an image, as {@code docker build} does.
   *
   * @param log receives the output of the engine, line by line
   * @return the image's id
   * @throws ClusterFailed with the last output of the failed step
   */
  public static String build(Engine engine, String name, ImageBuild build, Consumer<String> log)
      throws ClusterFailed {
    BuildImageCmd command =
        engine
            .client()
            .buildImageCmd()
            .withBaseDirectory(build.context().toFile())
            .withDockerfile(build.context().resolve(build.dockerfile()).toFile());
    build.arguments().forEach(command::withBuildArg);
    build.target().ifPresent(command::withTarget);
    return build(engine, name, command, /* labels= */ Map.of(), log);
  }

  private static String build(
      Engine engine,
      String name,
      BuildImageCmd command,
      Map<String, String> labels,
      Consumer<String> log)
      throws ClusterFailed {
    BuildOutput output = new BuildOutput();
    BuildImageResultCallback callback =
        new BuildImageResultCallback() {
          @Override
          public void onNext(BuildResponseItem item) {
            super.onNext(item);
            String stream = item.getStream();
            if (stream != null) {
              output.add(stream);
              String line = BuildOutput.stripColours(stream).strip();
              if (!line.isEmpty()) {
                log.accept(line);
              }
            }
          }
        };
    try {
      command
          .withTags(Set.of(name))
          .withLabels(labels)
          .withForcerm(true) // removes intermediate containers even if the build fails
          .exec(callback)
          .awaitImageId(BUILD_MINUTES_MAX, TimeUnit.MINUTES);
      return id(engine, name).orElseThrow();
    } catch (RuntimeException e) {
      String lastOutput = output.lastOutput();
      String reason = Engine.reason(e).replaceFirst("^Could not build image: ", "");
      throw ClusterFailed.logged(
          "building image "
              + name
              + " failed: "
              + (lastOutput.isEmpty() ? "" : lastOutput + "; ")
              + reason,
          e);
    }
  }

  /** Fills a folder with a Dockerfile and all files that the Dockerfile copies. */
  public interface ContextWriter {
    void write(Path folder) throws IOException;
  }

  /** Returns the image's id if its fingerprint is up to date; see {@link #ensure}. */
  public static Optional<String> current(Engine engine, String name, String fingerprint) {
    return inspect(engine, name)
        .filter(image -> fingerprint.equals(fingerprintOf(image)))
        .map(image -> String.valueOf(image.getId()));
  }

  /**
   * Returns a consumer of build output that reports each step as progress.
   *
   * @param log receives every line
   */
  public static Consumer<String> steps(String name, StartProgress progress, Consumer<String> log) {
    String building = "building image " + name;
    progress.at(building, /* progress= */ "");
    return line -> {
      Matcher step = STEP_LINE.matcher(line);
      if (step.lookingAt()) {
        progress.at(building, "step %s of %s".formatted(step.group(1), step.group(2)));
      }
      log.accept(line);
    };
  }

  /**
   * Builds an image, unless it exists with the same fingerprint.
   *
   * @param fingerprint hash of the image's content; stored as a label
   * @param log receives each build step
   * @return the image's id
   * @throws ClusterFailed with a one-line message that suggests a fix
   */
  public static String ensure(
      Engine engine, String name, String fingerprint, ContextWriter writer, Consumer<String> log)
      throws ClusterFailed {
    Optional<InspectImageResponse> existing = inspect(engine, name);
    if (existing.isPresent() && fingerprint.equals(fingerprintOf(existing.get()))) {
      return String.valueOf(existing.get().getId());
    }
    log.accept(
        "building image "
            + name
            + (existing.isPresent() ? " again, because its content has changed" : ""));
    Path folder = TemporaryFolders.create("minos-image-");
    try {
      Path context = Files.createDirectory(folder.resolve("context"));
      writer.write(context);
      String id = buildFromFolder(engine, name, context, fingerprint, log);
      log.accept("image " + name + " " + shortId(id));
      existing
          .map(old -> String.valueOf(old.getId()))
          .filter(old -> !old.equals(id))
          .ifPresent(old -> removeOldImage(engine, old));
      return id;
    } catch (IOException e) {
      throw new ClusterFailed("cannot write the files of image " + name + ": " + e.getMessage(), e);
    } catch (ClusterFailed e) {
      if (id(engine, BASE).isEmpty()) {
        throw new ClusterFailed(
            "building image %s failed because its base image %s is missing: run %s doctor --fix"
                .formatted(name, BASE, MinosCommandName.get()),
            e);
      }
      throw e;
    } finally {
      Folders.deleteTemporary(folder);
    }
  }

  private static String buildFromFolder(
      Engine engine, String name, Path context, String fingerprint, Consumer<String> log)
      throws ClusterFailed, IOException {
    Path archive = context.resolveSibling("context.tar");
    BuildContextArchive.write(context, archive);
    try (InputStream tar = Files.newInputStream(archive)) {
      BuildImageCmd command = engine.client().buildImageCmd().withTarInputStream(tar);
      return build(engine, name, command, Map.of(DockerLabels.FINGERPRINT, fingerprint), log);
    }
  }

  /** Removes the old image after a rebuild, unless a container still uses it. */
  private static void removeOldImage(Engine engine, String id) {
    try {
      engine.client().removeImageCmd(id).exec();
    } catch (DockerException e) {
      LOG.info("the old image {} was not removed: {}", shortId(id), Engine.reason(e));
    }
  }

  private static Optional<InspectImageResponse> inspect(Engine engine, String name) {
    try {
      return Optional.of(engine.client().inspectImageCmd(name).exec());
    } catch (NotFoundException | BadRequestException e) {
      // An invalid name causes BadRequestException.
      return Optional.empty();
    }
  }

  private static String fingerprintOf(InspectImageResponse image) {
    Map<String, String> labels = image.getConfig() == null ? null : image.getConfig().getLabels();
    return labels == null ? "" : labels.getOrDefault(DockerLabels.FINGERPRINT, "");
  }

  private static Stream<String> tags(Image image) {
    String[] tags = image.getRepoTags();
    return tags == null ? Stream.of() : Arrays.stream(tags).filter(tag -> !tag.contains("<none>"));
  }

  /** The short id, as the docker command shows it. */
  public static String shortId(String id) {
    String hex = id.replaceFirst("^sha256:", "");
    return hex.substring(0, Math.min(SHORT_ID_CHARS, hex.length()));
  }
}
