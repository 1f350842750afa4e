package minos.suite.finding;

import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import minos.text.Sha256;

/**
 * What a case must share with a failed one, so that its pass says something about that bug.
 *
 * @param variables a hash of the store's settings, which may hold secrets; empty if there are none
 */
public record CaseSetup(String workload, String nodes, String variables) {
  public static CaseSetup of(String workload, String nodes, Map<String, String> variables) {
    Map<String, String> settings = new TreeMap<>(variables);
    settings.values().removeIf(CaseSetup::namesBuild);
    return new CaseSetup(
        workload,
        nodes,
        settings.isEmpty() ? "" : HexFormat.of().formatHex(Sha256.of(settings.toString()), 0, 2));
  }

  /** Whether a variable's value is a path or an image. A fix changes those. */
  public static boolean namesBuild(String value) {
    return value.contains("/");
  }
}
