package minos.store.parse;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import minos.host.cluster.ServerPort;
import minos.store.description.Attachment;
import minos.yaml.YamlFields;

/**
 * Parses the key {@code attach}, which names servers that already run: by addresses, or by a
 * selector of pods.
 */
final class AttachmentParser {
  static final String KEY = "attach";

  /** Matches a host and a port, such as {@code db1:2379} or {@code [::1]:2379}. */
  private static final Pattern ADDRESS =
      Pattern.compile("([A-Za-z0-9][A-Za-z0-9._-]*|\\[[0-9a-fA-F:]+\\]):(\\d{1,5})");

  private static final List<String> SERVER_START_KEYS =
      List.of("command", "image", "build", "versions", "count", "compose", "joins");
  private static final int PORT_MAX = 65_535;

  private AttachmentParser() {}

  /**
   * Returns the attachment; empty if the key is missing.
   *
   * @param ports the servers' ports; the first port takes its number from each {@code host:port}
   *     address
   */
  static Optional<Attachment> parse(YamlFields fields, List<ServerPort> ports) {
    if (!fields.has(KEY)) {
      return Optional.empty();
    }
    for (String key : SERVER_START_KEYS) {
      if (fields.has(key)) {
        throw fields.error(
            key,
            "and 'attach' exclude each other, since Minos starts no attached server; keep one");
      }
    }
    boolean selectsPods = fields.hasMapping(KEY);
    int portsNumberedByAddress = selectsPods ? 0 : 1;
    Optional<ServerPort> portWithoutNumber =
        ports.stream()
            .skip(portsNumberedByAddress)
            .filter(port -> port.number().isEmpty())
            .findFirst();
    if (portWithoutNumber.isPresent()) {
      throw fields.error(
          KEY,
          "needs the number of the port %s; write 'ports: [{%1$s: 2379}]'"
              .formatted(portWithoutNumber.get().name()));
    }
    return Optional.of(selectsPods ? parsePods(fields.firstSection(KEY)) : parseAddresses(fields));
  }

  private static Attachment parseAddresses(YamlFields fields) {
    List<Attachment.Address> addresses = new ArrayList<>();
    for (String text : fields.strings(KEY)) {
      Matcher hostAndPort = ADDRESS.matcher(text);
      if (!hostAndPort.matches() || Integer.parseInt(hostAndPort.group(2)) > PORT_MAX) {
        throw fields.error(KEY, "has '" + text + "'; use a host and a port, such as db1:2379");
      }
      Attachment.Address address =
          new Attachment.Address(hostAndPort.group(1), Integer.parseInt(hostAndPort.group(2)));
      if (addresses.contains(address)) {
        throw fields.error(KEY, "has '" + text + "' twice; list each server once");
      }
      addresses.add(address);
    }
    return new Attachment.Addresses(addresses);
  }

  private static Attachment parsePods(YamlFields section) {
    section.requireKnownKeys("selector", "namespace", "pods");
    String selector = section.requiredString("selector", /* example= */ "app=etcd");
    String count = section.requiredString("pods", /* example= */ "3");
    // Called only to reject a malformed count.
    section.stringMatching("pods", "[1-9]\\d?", "use the number of pods that the selector matches");
    return new Attachment.SelectedPods(
        section.string("namespace").orElse(""), selector, Integer.parseInt(count));
  }
}
