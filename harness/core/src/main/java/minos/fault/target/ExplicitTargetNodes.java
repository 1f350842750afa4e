package minos.fault.target;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import minos.cluster.Grudge;
import minos.generate.Seed;

/**
 * Target nodes listed by name, by the user or a schedule. A partition separates them from all other
 * nodes.
 *
 * @param nodes not empty, without duplicates
 */
public record ExplicitTargetNodes(List<String> nodes) implements TargetNodes, PartitionShape {
  /** Matches {@code n2} or {@code n1+n3}. */
  private static final Pattern LABEL_PATTERN =
      Pattern.compile("n(0|[1-9]\\d?)(\\+n(0|[1-9]\\d?))*");

  public ExplicitTargetNodes {
    nodes = List.copyOf(nodes);
  }

  /**
   * Parses names such as {@code n1+n3}; empty if the text has another form, or names a node twice.
   */
  public static Optional<ExplicitTargetNodes> parse(String text) {
    List<String> nodes = List.of(text.split("\\+"));
    boolean isValid =
        LABEL_PATTERN.matcher(text).matches() && nodes.stream().distinct().count() == nodes.size();
    return isValid ? Optional.of(new ExplicitTargetNodes(nodes)) : Optional.empty();
  }

  @Override
  public String label() {
    return String.join("+", nodes);
  }

  @Override
  public String summary() {
    return "the listed nodes";
  }

  @Override
  public boolean appliesToClusterSize(int nodeCount) {
    return nodes.stream()
        .allMatch(node -> Integer.parseInt(node.substring("n".length())) <= nodeCount);
  }

  @Override
  public int targetCountMax(int nodeCount) {
    return nodes.size();
  }

  @Override
  public boolean canPartition(int nodeCount) {
    return appliesToClusterSize(nodeCount) && nodes.size() < nodeCount;
  }

  @Override
  public int weight() {
    return 0; // never drawn at random
  }

  @Override
  public boolean needsLeader() {
    return false;
  }

  @Override
  public Choice choose(List<String> allNodes, List<String> primaries, Seed seed) {
    return new Choice(allNodes.stream().filter(nodes::contains).toList(), /* notes= */ List.of());
  }

  @Override
  public Grudge grudge(List<String> allNodes, List<String> primaries, Seed seed) {
    return PartitionShape.separateGroups(
        nodes, allNodes.stream().filter(node -> !nodes.contains(node)).toList());
  }
}
