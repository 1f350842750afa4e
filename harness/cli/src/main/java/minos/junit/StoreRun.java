package minos.junit;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.cli.BadArguments;
import minos.cli.Console;
import minos.cli.EchoingWriter;
import minos.cli.ExitCode;
import minos.cli.InstalledExtensions;
import minos.cli.Main;
import minos.cli.run.RunArguments;
import minos.cli.run.TestLauncher;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;
import minos.run.RunDescription;
import minos.run.RunOption;
import minos.run.RunOptions;
import org.junit.jupiter.api.extension.BeforeTestExecutionCallback;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.platform.commons.support.ModifierSupport;
import org.junit.platform.commons.support.ReflectionSupport;

/** Runs a store with one seed and checks the run, before the test method is called. */
record StoreRun(LinearizabilityTest annotation, long seed)
    implements TestTemplateInvocationContext {
  // The defaults of the annotation.
  static final String DEFAULT_SYSTEM = "raft-kv";
  static final String DEFAULT_WORKLOAD = "register";
  static final String DEFAULT_FAULTS = "partition,kill,pause";
  static final String DEFAULT_WORLD = "sim";

  private static final String NO_ROLE = "";
  private static final String DESCRIBED_STORE_SYSTEM = "exec";

  StoreRun {
    boolean setsProgramOrSystem =
        !annotation.program().isEmpty() || !annotation.system().equals(DEFAULT_SYSTEM);
    if (!annotation.store().isEmpty() && setsProgramOrSystem) {
      throw new ExtensionConfigurationException(
          "store = \"%s\" names the store already; drop program and system"
              .formatted(annotation.store()));
    }
  }

  @Override
  public String getDisplayName(int invocationIndex) {
    String userStore = annotation.store() + annotation.program(); // at most one is set
    String subject =
        userStore.isEmpty()
            ? annotation.workload()
            : userStore + workload().map(", "::concat).orElse("");
    return subject + faults().map(" under "::concat).orElse("") + ", seed " + seed;
  }

  @Override
  public List<Extension> getAdditionalExtensions() {
    BeforeTestExecutionCallback run = context -> run(context.getRequiredTestInstance());
    return List.of(run);
  }

  /**
   * Runs the store, and fails the test unless the run is valid.
   *
   * @param testInstance the instance of the test class
   */
  void run(Object testInstance) {
    try {
      run(
          annotation.store().isEmpty()
              ? InstalledExtensions.fromClassPath()
              : InstalledExtensions.withOnlySystem(createStore(annotation.store(), testInstance)));
    } catch (NoClassDefFoundError e) {
      // minos-junit leaves out the libraries that only stores need.
      throw new AssertionError(
          "testing a store needs more than minos-junit: add the dependency minos:minos-workloads,"
              + " or set model = \"...\" to test an object in this JVM (missing: "
              + e.getMessage()
              + ")",
          e);
    }
  }

  private void run(InstalledExtensions extensions) {
    RunDescription description = description(extensions);
    List<String> options = new ArrayList<>(List.of("--results", annotation.results()));
    options.addAll(List.of(annotation.options()));
    List<Path> reportedRuns = new ArrayList<>();
    // The command line cannot refer to a store that a test method creates.
    boolean isRepeatable = annotation.store().isEmpty();
    // Also echo the output live, since a run may take minutes.
    StringWriter output = new EchoingWriter();
    PrintWriter writer = new PrintWriter(output);
    Console console =
        new Console(writer, writer, /* live= */ false, /* colour= */ false, Minos.COLUMNS);
    int exitCode =
        Main.perform(
            console,
            () -> {
              TestLauncher launcher =
                  new TestLauncher(console, extensions, RunArguments.parse(options), isRepeatable);
              int code = launcher.launch(description);
              reportedRuns.addAll(launcher.reportedRuns());
              return code;
            });
    writer.flush();
    if (exitCode != ExitCode.VALID) {
      // An IDE shows the URI of a report as a link.
      String reportLinks =
          reportedRuns.stream()
              .map(folder -> "  report  " + folder.resolve("report.html").toUri() + "\n")
              .collect(Collectors.joining());
      String repeatHint = "  junit   seed = %d, runs = 1 repeats this run\n".formatted(seed);
      throw new AssertionError(output + (isRepeatable ? "" : repeatHint) + reportLinks);
    }
  }

  /** Builds the run description from the annotation, except for its {@code options}. */
  RunDescription description(InstalledExtensions extensions) {
    String system = system(extensions);
    RunDescription run =
        RunDescription.EMPTY.with(RunOptions.SYSTEM, system).with(RunOptions.SEED, seed);
    run = withIfSet(run, RunOptions.PROGRAM, annotation.program());
    run = withIfSet(run, RunOptions.WORKLOAD, workload().orElse(""));
    run = withIfSet(run, RunOptions.FAULTS, faults().orElse(""));
    run = withIfSet(run, RunOptions.TIME, annotation.time());
    run = withIfSet(run, RunOptions.RECOVERY, annotation.recovery());
    if (!annotation.in().equals(DEFAULT_WORLD) || canBeSimulated(system, extensions)) {
      run = withIfSet(run, RunOptions.WORLD, annotation.in());
    }
    return annotation.nodes() == 0
        ? run
        : run.with(RunOptions.NODES, Map.of(NO_ROLE, annotation.nodes()));
  }

  private static RunDescription withIfSet(RunDescription run, RunOption<?> option, String text) {
    try {
      return text.isEmpty() ? run : run.withParsed(option, text);
    } catch (IllegalArgumentException e) {
      throw new AssertionError(e.getMessage(), e);
    }
  }

  private String system(InstalledExtensions extensions) {
    if (!annotation.store().isEmpty()) {
      return extensions.systems().getFirst().name();
    }
    boolean setsOnlyProgram =
        !annotation.program().isEmpty() && annotation.system().equals(DEFAULT_SYSTEM);
    return setsOnlyProgram ? DESCRIBED_STORE_SYSTEM : annotation.system();
  }

  private static boolean canBeSimulated(String system, InstalledExtensions extensions) {
    try {
      return extensions.system(system).worlds().contains(World.SIM);
    } catch (BadArguments e) {
      return false; // The launcher reports the unknown name.
    }
  }

  private Optional<String> workload() {
    return effectiveValue(annotation.workload(), DEFAULT_WORKLOAD);
  }

  private Optional<String> faults() {
    boolean isScripted =
        Stream.of(annotation.options()).anyMatch(argument -> argument.startsWith("--fault-script"));
    if (isScripted && annotation.faults().equals(DEFAULT_FAULTS)) {
      return Optional.empty();
    }
    return effectiveValue(annotation.faults(), DEFAULT_FAULTS);
  }

  /**
   * Returns the value, or empty if the default of the user's store applies instead. The
   * annotation's defaults suit only the reference store.
   */
  private Optional<String> effectiveValue(String value, String annotationDefault) {
    boolean isUserStore = !annotation.program().isEmpty() || !annotation.store().isEmpty();
    return isUserStore && value.equals(annotationDefault) ? Optional.empty() : Optional.of(value);
  }

  /**
   * Calls the method that creates the store.
   *
   * @param testInstance the instance of the test class; a nested test may also use a static method
   *     of an enclosing class
   */
  private static SystemUnderTest createStore(String method, Object testInstance) {
    Optional<Method> factory = Optional.empty();
    for (Class<?> type = testInstance.getClass();
        type != null && factory.isEmpty();
        type = type.getEnclosingClass()) {
      factory =
          ReflectionSupport.findMethod(type, method)
              .filter(it ->
                  it.getDeclaringClass().isInstance(testInstance) || ModifierSupport.isStatic(it));
    }
    Object created =
        factory.isPresent() ? ReflectionSupport.invokeMethod(factory.get(), testInstance) : null;
    if (!(created instanceof SystemUnderTest store)) {
      throw new ExtensionConfigurationException(
          "store = \"%1$s\": %2$s has no method %1$s() that returns a store; add one that returns a ContainerStore or a SimulatedStore"
              .formatted(method, testInstance.getClass().getSimpleName()));
    }
    return store;
  }
}
