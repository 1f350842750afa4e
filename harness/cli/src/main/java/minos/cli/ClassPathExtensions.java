package minos.cli;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import minos.cluster.SystemUnderTest;
import minos.cluster.VersionedSystems;
import minos.run.Workload;
import minos.run.WorkloadSource;

/**
 * Finds the workloads, systems and commands on the class path. Each kind is loaded lazily: loading
 * all systems would add 0.1 s to {@code minos check}.
 */
final class ClassPathExtensions implements InstalledExtensions {
  @Override
  public List<Workload> workloads() {
    return Workloads.ALL;
  }

  @Override
  public List<SystemUnderTest> systems() {
    return Systems.ALL;
  }

  @Override
  public List<Subcommand> subcommands() {
    Stream<Subcommand> builtIn =
        loadAll(SubcommandSource.class).stream().flatMap(source -> source.subcommands().stream());
    return Stream.concat(builtIn, loadAll(Subcommand.class).stream()).toList();
  }

  @Override
  public List<VersionedSystems> versionedSystems() {
    return Versions.ALL;
  }

  private static <T> List<T> loadAll(Class<T> service) {
    return loadAll(service, ClassPathExtensions.class.getClassLoader());
  }

  /**
   * Instantiates each provider listed in the class path's services files.
   *
   * @throws ServiceConfigurationError with a one-line message if a class is missing or cannot be
   *     created
   */
  static <T> List<T> loadAll(Class<T> service, ClassLoader loader) {
    try {
      return ServiceLoader.load(service, loader).stream().map(ServiceLoader.Provider::get).toList();
    } catch (ServiceConfigurationError | LinkageError e) {
      throw new ServiceConfigurationError(explanation(service, loader, e), e);
    }
  }

  /** Names the faulty services file, since Java's error names only the class. */
  private static String explanation(Class<?> service, ClassLoader loader, Error failure) {
    // A LinkageError writes the class a.B as a/B.
    String message = String.valueOf(failure.getMessage()).replace('/', '.');
    String file = "META-INF/services/" + service.getName();
    List<String> wordsInMessage = Arrays.asList(message.split("[^\\w.$]+"));
    try {
      for (URL url : Collections.list(loader.getResources(file))) {
        for (String name : providerNames(url)) {
          if (wordsInMessage.contains(name)) {
            return "%s on MINOS_CP names the class %s: %s; fix that line or recompile the class"
                .formatted(url.getPath().replaceFirst("^file:", ""), name, reason(failure));
          }
        }
      }
    } catch (IOException e) {
      failure.addSuppressed(e);
    }
    return file + " on MINOS_CP cannot be used: " + reason(failure);
  }

  private static List<String> providerNames(URL file) throws IOException {
    try (InputStream in = file.openStream()) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .map(line -> line.replaceFirst("#.*", "").strip())
          .filter(name -> !name.isEmpty())
          .toList();
    }
  }

  private static String reason(Throwable failure) {
    Throwable root = failure;
    for (Throwable cause = root.getCause(); cause != null; cause = root.getCause()) {
      root = cause;
    }
    if (root instanceof ServiceConfigurationError) {
      // Java's message is like "minos.Workload: Provider a.B not found".
      return String.valueOf(root.getMessage())
          .replaceFirst("^[\\w.]+: ", "")
          .replaceFirst("^Provider .* not found$", "no such class");
    }
    return root.toString().lines().findFirst().orElse("");
  }

  // Holder classes: each list is loaded on first use.
  private static final class Workloads {
    static final List<Workload> ALL = WorkloadSource.withBuiltIns(loadAll(Workload.class));
  }

  private static final class Systems {
    static final List<SystemUnderTest> ALL = loadAll(SystemUnderTest.class);
  }

  private static final class Versions {
    static final List<VersionedSystems> ALL = loadAll(VersionedSystems.class);
  }
}
