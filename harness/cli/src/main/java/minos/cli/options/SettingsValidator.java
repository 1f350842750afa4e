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

/** Rejects {@code --set} names and values that the workload does not support. */
public final class SettingsValidator {
  private static final List<String> COMMON_SETTINGS =
      List.of(
          WorkloadSettings.AVAILABILITY,
          WorkloadSettings.BALLAST,
          WorkloadSettings.MIN_OPERATIONS,
          WorkloadSettings.MIN_CHANGES,
          WorkloadSettings.MIN_ROUNDS,
          WorkloadSettings.READS,
          PowerLossRule.SETTING,
          RunChecker.CHECKS_SETTING);

  private SettingsValidator() {}

  public static void validate(ClientPlan clients, Workload workload) throws BadArguments {
    for (String name : clients.settings().values().keySet().stream().sorted().toList()) {
      BadArguments.unless(
          COMMON_SETTINGS.contains(name) || workload.settings().containsKey(name),
          "--set %s: workload %s has only the settings %s"
              .formatted(name, workload.name(), settingNames(workload)));
    }
    Workload.Options options = clients.workloadOptions(/* seed= */ 1);
    try {
      // Each call throws if its setting is malformed; the results are not needed.
      Optional<Double> unusedShare = options.settings().availability();
      int unusedClients = options.settings().pipeline();
      int unusedCount = options.settings().minOperations();
      int unusedChanges = options.settings().minChanges();
      int unusedRounds = options.settings().minRounds();
      int unusedFactor = options.settings().surge();
      OptionalInt unusedBytes = options.settings().ballastBytes();
      String unusedPromise = options.settings().reads();
      PowerLossRule unusedRule = PowerLossRule.fromSettings(options.settings().values());
      Generator unusedLoad = workload.generator(options);
      Checker unusedChecker = workload.checker(options);
    } catch (IllegalArgumentException e) {
      throw new BadArguments("--set: " + e.getMessage());
    } catch (ClientContractViolationException e) {
      throw new BadArguments(String.valueOf(e.getMessage()));
    }
    ArgumentChecks.parseOrReject("--checks: ", () -> RunChecker.of(workload, options));
  }

  private static String settingNames(Workload workload) {
    return Stream.concat(COMMON_SETTINGS.stream(), workload.settings().keySet().stream().sorted())
        .distinct()
        .collect(Collectors.joining(", "));
  }
}
