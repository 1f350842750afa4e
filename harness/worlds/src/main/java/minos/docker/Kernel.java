package minos.docker;

import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import minos.cluster.Capability;
import minos.cluster.ClusterFailed;
import minos.docker.image.OneShotContainer;

/**
 * Probes which network faults, such as packet delay or loss, the kernel of the Docker host
 * supports.
 *
 * @param netem the error from adding a netem qdisc; empty on success
 * @param tbf the error from adding a tbf qdisc, which limits bandwidth; empty on success
 * @param relay the error from redirecting a connection to a relay (a TCP proxy that injects
 *     faults); empty on success
 */
public record Kernel(String netem, String tbf, String relay) {
  private static final Map<String, Kernel> RESULTS_BY_IMAGE = new ConcurrentHashMap<>();

  /** A bash script that prints a line for each feature: {@code netem ok} or {@code netem ERROR}. */
  private static final String PROBE_SCRIPT =
      """
      ask() { if out=$(eval "$2" 2>&1); then echo "$1 ok"; else echo "$1 ${out//$'\\n'/ }"; fi; }
      ask netem 'tc qdisc add dev lo root netem delay 1ms'
      ask tbf 'tc qdisc replace dev lo root tbf rate 1mbit burst 32kbit latency 400ms'
      ask relay 'perl -MSocket -MPOSIX -e 1 &&
        iptables -w -t nat -A OUTPUT -p tcp -d 192.0.2.1 -j REDIRECT --to-ports 9'
      """;

  private static final String NO_SUCH_PROGRAM = "not found";

  /**
   * Probes the kernel from within a container; cached for each image.
   *
   * @param image image of the nodes; if the engine does not have it yet, {@link Images#BASE} is
   *     used
   */
  public static Kernel of(String image) {
    return RESULTS_BY_IMAGE.computeIfAbsent(image, Kernel::probe);
  }

  private static Kernel probe(String image) {
    try (Engine engine = Engine.connect()) {
      String probedImage = Images.id(engine, image).isPresent() ? image : Images.BASE;
      return read(OneShotContainer.run(engine, probedImage, PROBE_SCRIPT));
    } catch (ClusterFailed e) {
      return new Kernel("", "", ""); // The probe could not run, so no feature counts as missing.
    }
  }

  /** Parses the output of the probe script. */
  public static Kernel read(String output) {
    return new Kernel(errorOf(output, "netem"), errorOf(output, "tbf"), errorOf(output, "relay"));
  }

  /**
   * Returns the error that the script printed for a feature, or an empty string. Ignores missing
   * programs, which say nothing about the kernel.
   */
  private static String errorOf(String output, String feature) {
    Matcher line = Pattern.compile("(?m)^" + feature + " (.*)$").matcher(output);
    String error = line.find() ? line.group(1).strip() : "";
    return error.equals("ok") || error.contains(NO_SUCH_PROGRAM) ? "" : error;
  }

  /** The unavailable faults, each with its reason; empty if the probe could not run. */
  public Map<Capability, String> lacks() {
    Map<Capability, String> unavailable = new EnumMap<>(Capability.class);
    if (!netem.isEmpty()) {
      unavailable.put(Capability.PACKETS_NETEM, missingFeatureMessage("no netem", netem));
    }
    if (!tbf.isEmpty()) {
      unavailable.put(Capability.PACKETS_RATE, missingFeatureMessage("no tbf", tbf));
    }
    if (!relay.isEmpty()) {
      unavailable.put(
          Capability.PACKETS_HALF_OPEN,
          missingFeatureMessage("no support for redirecting connections to a relay", relay));
    }
    if (!netem.isEmpty() && !relay.isEmpty()) {
      unavailable.put(
          Capability.PACKETS_DELAY, missingFeatureMessage("neither netem nor a relay", relay));
      unavailable.put(
          Capability.PACKETS_DUPLICATE, missingFeatureMessage("neither netem nor a relay", relay));
    }
    return unavailable;
  }

  private static String missingFeatureMessage(String deficiency, String error) {
    return "the kernel of the Docker host has %s (%s); use --in sim".formatted(deficiency, error);
  }

  /** The injection mechanism (netem or relay) for each fault. */
  public Map<Capability, String> means() {
    String mechanism =
        netem.isEmpty()
            ? "by netem"
            : "by relay, because the kernel of the Docker host has no netem";
    return Map.of(
        Capability.PACKETS_DELAY,
        mechanism,
        Capability.PACKETS_DUPLICATE,
        netem.isEmpty() ? mechanism + ": packets" : mechanism + ": whole connections",
        Capability.PACKETS_HALF_OPEN,
        "by relay");
  }
}
