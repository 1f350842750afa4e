package minos.cluster;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Where to find the term, the role and the commit index in the lines of a server's log. The names
 * of groups and fields are {@link #NODE}, {@link #TERM}, {@link #ROLE} and {@link #COMMIT}; a line
 * may have only some of them.
 *
 * @param lines regular expressions with groups of these names; the first that matches is used
 * @param fields maps these names to fields of JSON lines; slashes separate nested fields
 * @param leader matches the role of a leader
 */
public record ServerLogFormat(List<Pattern> lines, Map<String, String> fields, Pattern leader) {
  /** The server that the line is about, if not its author. */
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
