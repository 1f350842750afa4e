package minos.fault.target;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import minos.cluster.Grudge;
import minos.cluster.Roles;

/** Two roles whose nodes a partition separates. */
public record RolePair(String first, String second) implements FaultTarget {
  private static final Pattern LABEL =
      Pattern.compile("between@([a-z][a-z0-9-]*)\\+([a-z][a-z0-9-]*)");

  /** Parses {@code between@coordinator+storage}; empty if the text has another form. */
  public static Optional<RolePair> parse(String text) {
    Matcher match = LABEL.matcher(text);
    return match.matches()
        ? Optional.of(new RolePair(match.group(1), match.group(2)))
        : Optional.empty();
  }

  @Override
  public String label() {
    return "between@" + first + "+" + second;
  }

  @Override
  public String summary() {
    return "separates the nodes of two roles";
  }

  @Override
  public int weight() {
    return 1;
  }

  @Override
  public boolean needsLeader() {
    return false;
  }

  /** The links to cut. */
  public Grudge grudge(Roles roles) {
    return PartitionShape.separateGroups(
        roles.nodes(role -> role.name().equals(first)),
        roles.nodes(role -> role.name().equals(second)));
  }
}
