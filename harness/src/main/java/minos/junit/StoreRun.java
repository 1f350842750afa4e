package minos.junit;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import minos.cli.BadArguments;
import minos.cli.Console;
import minos.cli.EchoedText;
import minos.cli.ExitCode;
import minos.cli.InstalledExtensions;
import minos.cli.Main;
import minos.cli.run.RunCommand;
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
record StoreRun(LinearizabilityTest asked, long seed) implements TestTemplateInvocationContext {
  // The defaults of the annotation.
  static final String SYSTEM = "raft-kv";
  static final String WORKLOAD = "register";
  static final String FAULTS = "partition,kill,pause";
  static final String IN = "sim";

  StoreRun {
    if (!asked.store().isEmpty() && !(asked.program().isEmpty() && asked.system().equals(SYSTEM))) {
      throw new ExtensionConfigurationException(
          "store = \"%s\" names the store already; drop program and system"
              .formatted(asked.store()));
    }
  }

  @Override
  public String getDisplayName(int invocationIndex) {
    String own = asked.store() + asked.program();
    String what = own.isEmpty() ? asked.workload() : own + workload().map(", "::concat).orElse("");
    return what + faults().map(" under "::concat).orElse("") + ", seed " + seed;
  }

  @Override
  public List<Extension> getAdditionalExtensions() {
    BeforeTestExecutionCallback run = context -> run(context.getRequiredTestInstance());
    return List.of(run);
  }

  /**
   * @param test the instance of the test class
   */
  void run(Object test) {
    try {
      run(
          asked.store().isEmpty()
              ? InstalledExtensions.installed()
              : InstalledExtensions.withOnly(store(asked.store(), test)));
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
    List<String> options = new ArrayList<>(List.of("--results", asked.results()));
    options.addAll(List.of(asked.options()));
    StringBuilder reports = new StringBuilder();
    // An IDE shows the address of a report as a link.
    Consumer<Path> link =
        folder -> reports.append("  report  " + folder.resolve("report.html").toUri() + "\n");
    // The command line does not know the methods of a test.
    boolean isRepeatable = asked.store().isEmpty();
    // The output is also printed as it comes, since a run may take minutes.
    StringWriter text = new EchoedText();
    PrintWriter writer = new PrintWriter(text);
    Console console = new Console(writer, writer, false, false, Minos.COLUMNS);
    RunCommand command = new RunCommand(console, extensions, description, isRepeatable, link);
    int exitCode = Main.execute(console, command, options);
    writer.flush();
    if (exitCode != ExitCode.VALID) {
      String repetition = "  junit   seed = %d, runs = 1 repeats this run\n".formatted(seed);
      throw new AssertionError(text + (isRepeatable ? "" : repetition) + reports);
    }
  }

  /** What the annotation says about this run, except its further options. */
  RunDescription description(InstalledExtensions extensions) {
    String system = system(extensions);
    RunDescription run =
        RunDescription.EMPTY.with(RunOptions.SYSTEM, system).with(RunOptions.SEED, seed);
    run = with(run, RunOptions.PROGRAM, asked.program());
    run = with(run, RunOptions.WORKLOAD, workload().orElse(""));
    run = with(run, RunOptions.FAULTS, faults().orElse(""));
    run = with(run, RunOptions.TIME, asked.time());
    run = with(run, RunOptions.RECOVERY, asked.recovery());
    if (!asked.in().equals(IN) || canBeSimulated(system, extensions)) {
      run = with(run, RunOptions.IN, asked.in());
    }
    return asked.nodes() == 0 ? run : run.with(RunOptions.NODES, Map.of("", asked.nodes()));
  }

  private static RunDescription with(RunDescription run, RunOption<?> option, String text) {
    try {
      return text.isEmpty() ? run : run.withText(option, text);
    } catch (IllegalArgumentException e) {
      throw new AssertionError(e.getMessage(), e);
    }
  }

  private String system(InstalledExtensions extensions) {
    if (!asked.store().isEmpty()) {
      return extensions.systems().getFirst().name();
    }
    return !asked.program().isEmpty() && asked.system().equals(SYSTEM) ? "exec" : asked.system();
  }

  private static boolean canBeSimulated(String system, InstalledExtensions extensions) {
    try {
      return extensions.system(system).worlds().contains(World.SIM);
    } catch (BadArguments e) {
      return false; // The command reports the unknown name.
    }
  }

  private Optional<String> workload() {
    return chosen(asked.workload(), WORKLOAD);
  }

  private Optional<String> faults() {
    boolean isScripted =
        Stream.of(asked.options()).anyMatch(word -> word.startsWith("--fault-script"));
    return chosen(asked.faults(), FAULTS).filter(names -> !isScripted || !names.equals(FAULTS));
  }

  /** The defaults of the annotation fit the reference store; a store of the user has its own. */
  private Optional<String> chosen(String value, String usual) {
    boolean isOwn = !asked.program().isEmpty() || !asked.store().isEmpty();
    return isOwn && value.equals(usual) ? Optional.empty() : Optional.of(value);
  }

  /**
   * Calls the method that creates the store.
   *
   * @param test the instance of the test class; a nested test may also use a static method of a
   *     class around it
   */
  private static SystemUnderTest store(String method, Object test) {
    Optional<Method> found = Optional.empty();
    for (Class<?> type = test.getClass();
        type != null && found.isEmpty();
        type = type.getEnclosingClass()) {
      found =
          ReflectionSupport.findMethod(type, method)
              .filter(
                  it -> it.getDeclaringClass().isInstance(test) || ModifierSupport.isStatic(it));
    }
    if (found.isEmpty()
        || !(ReflectionSupport.invokeMethod(found.get(), test) instanceof SystemUnderTest store)) {
      throw new ExtensionConfigurationException(
          "store = \"%1$s\": %2$s has no method %1$s() that returns a store; add one that returns a ContainerStore or a SimulatedStore"
              .formatted(method, test.getClass().getSimpleName()));
    }
    return store;
  }
}
