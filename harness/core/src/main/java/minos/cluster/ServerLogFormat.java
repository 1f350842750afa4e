package minos.cluster;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * How to parse the term, role and commit index from a server's log. A line may contain any of
 * {@link #NODE}, {@link #TERM}, {@link #ROLE} and {@link #COMMIT}.
 *
 * @param lines regular expressions whose groups have the four names above; the first match wins
 * @param fields maps the same names to JSON fields; slashes separate nested fields
 * @param leader matches the role of a leader
 */
public record ServerLogFormat(List<Pattern> lines, Map<String, String> fields, Pattern leader) {
  /** The server that the line describes; defaults to the server that logged it. */
  public static final String NODE = "node";

  public static final String TERM = "term";
  public static final String ROLE = "role";
  public static final String COMMIT = "commit";

  /** All names of groups and fields. */
  public static final List<String> NAMES = List.of(NODE, TERM, ROLE, COMMIT);

  /** Whether log lines include the server's role, and so reveal the leader. */
  public boolean hasRoles() {
    return fields.containsKey(ROLE)
        || lines.stream().anyMatch(line -> line.namedGroups().containsKey(ROLE));
  }
}
