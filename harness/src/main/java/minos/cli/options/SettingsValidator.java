package minos.cli.options;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.check.Checker;
import minos.cli.ArgumentChecks;
import minos.cli.BadArguments;
import minos.cluster.ClientContractViolationException;
import minos.cluster.PowerLossRule;
import minos.generate.Generator;
import minos.run.ClientPlan;
import minos.run.RunChecker;
import minos.run.Workload;
import minos.run.WorkloadSettings;

/** Rejects names and values of {@code --set} that a workload does not have. */
public final class SettingsValidator {
  private static final List<String> OF_ALL_WORKLOADS =
      List.of(
          WorkloadSettings.AVAILABILITY,
          WorkloadSettings.BALLAST,
          WorkloadSettings.READS,
          PowerLossRule.SETTING,
          RunChecker.SETTING);

  private SettingsValidator() {}

  public static void validate(ClientPlan clients, Workload chosen) throws BadArguments {
    for (String name : clients.settings().values().keySet().stream().sorted().toList()) {
      BadArguments.unless(
          OF_ALL_WORKLOADS.contains(name) || chosen.settings().containsKey(name),
          "--set %s: workload %s has only the settings %s"
              .formatted(name, chosen.name(), names(chosen)));
    }
    Workload.Options options = clients.options(1);
    try {
      Optional<Double> unusedShare = options.settings().availability();
      int unusedClients = options.settings().pipeline();
      int unusedFactor = options.settings().surge();
      OptionalInt unusedBytes = options.settings().ballastBytes();
      String unusedPromise = options.settings().reads();
      PowerLossRule unusedRule = PowerLossRule.in(options.settings().values());
      Generator unusedLoad = chosen.generator(options);
      Checker unusedChecker = chosen.checker(options);
    } catch (IllegalArgumentException e) {
      throw new BadArguments("--set: " + e.getMessage());
    } catch (ClientContractViolationException e) {
      throw new BadArguments(String.valueOf(e.getMessage()));
    }
    ArgumentChecks.parsed("--checks: ", () -> RunChecker.of(chosen, options));
  }

  private static String names(Workload chosen) {
    return Stream.concat(
            Stream.of(WorkloadSettings.AVAILABILITY), chosen.settings().keySet().stream().sorted())
        .collect(Collectors.joining(", "));
  }
}
