package minos.cli.init.project;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Server facts extracted from a Dockerfile's last stage.
 *
 * @param ports the exposed TCP ports
 * @param hasVolume whether there is a VOLUME
 * @param startsServer whether there is a CMD or ENTRYPOINT
 */
record DockerfileFacts(List<String> ports, boolean hasVolume, boolean startsServer) {
  static final String FILE_NAME = "Dockerfile";

  private static final Pattern INSTRUCTION =
      Pattern.compile("\\s*(?<keyword>[A-Za-z]+)\\s+(?<arguments>.*)");

  /** Matches {@code $PORT} or {@code ${PORT:-8080}}; the groups are the name and the default. */
  private static final Pattern VARIABLE = Pattern.compile("\\$\\{?(\\w+)(?::-([^}]*))?\\}?");

  static DockerfileFacts of(String dockerfile) {
    List<String> ports = new ArrayList<>();
    boolean hasVolume = false;
    boolean startsServer = false;
    for (String line : dockerfile.lines().toList()) {
      Matcher instruction = INSTRUCTION.matcher(line);
      if (!instruction.matches()) {
        continue;
      }

      switch (instruction.group("keyword").toUpperCase(Locale.ROOT)) {
        case "FROM" -> {
          ports.clear();
          hasVolume = false;
          startsServer = false;
        }
        case "EXPOSE" -> ports.addAll(tcpPorts(instruction.group("arguments"), dockerfile));
        case "VOLUME" -> hasVolume = true;
        case "CMD", "ENTRYPOINT" -> startsServer = true;
        default -> {}
      }
    }
    return new DockerfileFacts(List.copyOf(ports), hasVolume, startsServer);
  }

  /** Returns the TCP port numbers in a string such as {@code 8080/tcp ${PORT}}. */
  private static List<String> tcpPorts(String exposeArguments, String dockerfile) {
    return List.of(exposeArguments.split("\\s+")).stream()
        .filter(word -> !word.endsWith("/udp"))
        .map(word -> expandVariable(word.replace("/tcp", ""), dockerfile))
        .filter(word -> word.matches("\\d{1,5}"))
        .toList();
  }

  /** Expands a variable reference using ENV or ARG; returns other tokens unchanged. */
  private static String expandVariable(String word, String dockerfile) {
    Matcher variable = VARIABLE.matcher(word);
    if (!variable.matches()) {
      return word;
    }
    // Matches ENV PORT=8080 or ARG PORT="8080".
    Matcher definition =
        Pattern.compile("(?m)^\\s*(?:ENV|ARG)\\s.*?\\b" + variable.group(1) + "[= ]\"?(\\d+)")
            .matcher(dockerfile);
    // Without a default this is "null", which the caller drops like any other non-number.
    String defaultValue = String.valueOf(variable.group(2));
    return definition.find() ? definition.group(1) : defaultValue;
  }
}
