package minos.external;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import minos.check.Checker;
import minos.check.linear.Linearizability;
import minos.cluster.ClientContractViolationException;
import minos.generate.Generator;
import minos.generate.Generators;
import minos.model.Call;
import minos.model.ExternalModel;
import minos.model.Model;
import minos.run.Workload;

/** A workload whose operations come from a program. */
public final class ProgramWorkload implements Workload {
  /** The number of operations tried on the model before the run, to catch its bugs early. */
  private static final int DRY_RUN_OPS = 20;

  private final String name;
  private final UserProgram generator;
  private final Checker checker;
  private final Map<Options, GeneratedBatches> batches = new ConcurrentHashMap<>();

  public ProgramWorkload(String name, UserProgram generator, Checker checker) {
    this.name = name;
    this.generator = generator;
    this.checker = checker;
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public String summary() {
    return "the operations of " + String.join(" ", generator.command().commandLine());
  }

  @Override
  public Generator generator(Options options) {
    return batches(options).loadGenerator();
  }

  @Override
  public Generator finalGenerator(Options options) {
    return Generators.each(batches(options).finalReads());
  }

  private GeneratedBatches batches(Options options) {
    return batches.computeIfAbsent(options, any -> new GeneratedBatches(name, generator, options));
  }

  @Override
  public Checker checker(Options options) {
    if (checker instanceof Linearizability linear) {
      dryRun(linear.model(), generator(options));
    }
    return checker;
  }

  /**
   * Applies each of the first operations to the initial state, to see whether the model crashes.
   */
  private static <S> void dryRun(Model<S> model, Generator operations) {
    Generator current = operations;
    for (int tried = 0; tried < DRY_RUN_OPS; tried++) {
      Generator.Next next = current.next(new Generator.Context(/* nanos= */ 0, /* process= */ 0));
      if (!(next
          instanceof Generator.Next.Invoke(Generator.Invocation invocation, Generator rest))) {
        break;
      }
      try {
        Call call =
            new Call(invocation.f(), invocation.value(), /* known= */ false, /* result= */ null);
        Optional<S> unused = model.step(model.initial(), call);
      } catch (IllegalArgumentException e) {
        throw new ClientContractViolationException(String.valueOf(e.getMessage()));
      }
      current = rest;
    }
    Optional<String> failure = ExternalModel.failureOf(model);
    if (failure.isPresent()) {
      throw new ClientContractViolationException(failure.get());
    }
  }
}
