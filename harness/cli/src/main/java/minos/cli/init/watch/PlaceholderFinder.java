package minos.cli.init.watch;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import minos.store.request.Placeholders;

/**
 * Generalizes one string per server, such as its command, into a template with placeholders. For
 * example, {@code --id 1} and {@code --id 2} become {@code --id {number}}. Pure.
 */
final class PlaceholderFinder {
  /** Matches a number, a word, or any other single character. */
  private static final Pattern TOKEN = Pattern.compile("(?s)\\d+|[A-Za-z]+|.");

  private static final int OPTION_NAME_LOOKBACK_CHARS = 20;

  /** The server index of a string that belongs to no particular server. */
  private static final int NO_SERVER = -1;

  /** For each server, its port numbers by name. */
  private final List<Map<String, Integer>> ports;

  /** Matches the port of any server. */
  private final String anyPortRegex;

  private Optional<String> memberTemplate = Optional.empty();

  /** The indexes of the servers whose strings are generalized: those of one role. */
  private final List<Integer> roleServers;

  PlaceholderFinder(List<Map<String, Integer>> ports) {
    this(ports, /* firstServer= */ 0, ports.size());
  }

  PlaceholderFinder(List<Map<String, Integer>> ports, int firstServer, int serverCount) {
    this.ports = ports;
    this.roleServers = IntStream.range(firstServer, firstServer + serverCount).boxed().toList();
    this.anyPortRegex = anyPortRegex(ports.stream().flatMap(it -> it.values().stream()).toList());
  }

  /** A regex that matches any of the given ports. */
  static String anyPortRegex(List<Integer> ports) {
    return ports.stream()
        .map(String::valueOf)
        .collect(Collectors.joining("|", "(?<!\\d)(?:", ")(?!\\d)"));
  }

  /** The template for one entry in a peer list; empty if no list was found yet. */
  Optional<String> memberTemplate() {
    return memberTemplate;
  }

  /**
   * Returns as few templates as possible: one for all servers, two (the first server and the rest),
   * or one per server.
   *
   * @param mayRename whether names such as a, b and c may become {@code {id}}, which expands to n1,
   *     n2 and n3
   */
  List<String> generalize(List<String> observed, boolean mayRename) {
    List<String> normalized = observed.stream().map(this::withLoopback).toList();
    Optional<String> oldTemplate = memberTemplate;
    List<String> texts = normalized;
    for (String separator : List.of(",", ";", " ")) {
      for (String group : List.of(Placeholders.MEMBERS, Placeholders.OTHERS)) {
        texts = replaceLists(texts, separator, group);
      }
    }
    List<String> templates = templates(texts, mayRename);
    boolean listRenamesServers =
        !memberTemplate.equals(oldTemplate) && memberTemplate.orElse("").contains("{id}");
    // With several templates, a server may keep its name, such as A. That server would not find
    // itself in a list that expands to n1, n2, n3, so undo the list replacement.
    if (templates.size() > 1 && listRenamesServers) {
      memberTemplate = oldTemplate;
      return templates(normalized, mayRename);
    }
    return templates;
  }

  private List<String> templates(List<String> strings, boolean mayRename) {
    List<String> perServer =
        IntStream.range(0, strings.size())
            .mapToObj(i ->
                commonTemplate(
                        List.of(strings.get(i)),
                        List.of(roleServers.get(i)),
                        /* mayRename= */ false)
                    .orElseThrow())
            .toList();
    return commonTemplate(strings, roleServers, mayRename)
        .map(List::of)
        .or(() ->
            commonTemplate(
                    strings.subList(1, strings.size()),
                    roleServers.subList(1, strings.size()),
                    /* mayRename= */ false)
                .map(forOthers -> List.of(perServer.getFirst(), forOthers)))
        .orElse(perServer);
  }

  /** Replaces ports with placeholders in a string that is not server-specific. */
  String replacePorts(String text) {
    return commonTemplate(List.of(withLoopback(text)), List.of(NO_SERVER), /* mayRename= */ false)
        .orElseThrow();
  }

  /**
   * Rewrites {@code localhost} and empty hosts to 127.0.0.1. They could resolve to ::1, where Minos
   * cannot cut connections.
   */
  private String withLoopback(String text) {
    // An empty host is a ":" at the start of the text, or after white space or a delimiter.
    return text.replaceAll(
        "(?:localhost|(?<![^\\s=,;'/@])):(" + anyPortRegex + ")", "127.0.0.1:$1");
  }

  /**
   * Replaces a list of servers with a placeholder, if every string contains such a list.
   *
   * @param group {@code members} for a list of all servers, {@code others} for a list without the
   *     server itself
   */
  private List<String> replaceLists(List<String> texts, String separator, String group) {
    String nonDelimiters = "[^\\s'\"\\[\\]" + separator + "]*";
    // Matches two or more elements that each contain a port: a:7001,b:7002.
    Pattern listPattern =
        Pattern.compile(
            "%1$s(?:%2$s%1$s)+".formatted(nonDelimiters + anyPortRegex + nonDelimiters, separator));
    Map<String, String> suffixBySeparator =
        Map.of(",", "", ";", "|;", " ", Placeholders.SPREAD_SUFFIX);
    String placeholder = "{" + group + suffixBySeparator.get(separator) + "}";
    Optional<String> elementTemplate = memberTemplate;
    List<String> replaced = new ArrayList<>();
    for (String text : texts) {
      int serverIndex = roleServers.get(replaced.size());
      List<Integer> listedServers =
          roleServers.stream()
              .filter(i -> i != serverIndex || group.equals(Placeholders.MEMBERS))
              .toList();
      boolean isReplaced = false;
      for (MatchResult list : listPattern.matcher(text).results().toList()) {
        List<String> elements = lastElements(list.group(), separator, listedServers.size());
        // A template for any member must not name a port of one node, such as {n1.client}.
        Optional<String> candidate =
            commonTemplate(elements, listedServers, /* mayRename= */ true)
                .filter(it ->
                    !it.matches("(?s).*\\{n\\d+\\..*") && elements.size() == listedServers.size());
        boolean fitsEarlierLists = elementTemplate.isEmpty() || elementTemplate.equals(candidate);
        if (!isReplaced && candidate.isPresent() && fitsEarlierLists) {
          isReplaced = true;
          elementTemplate = candidate;
          replaced.add(text.replace(String.join(separator, elements), placeholder));
        }
      }
      if (!isReplaced) {
        return texts;
      }
    }
    memberTemplate = elementTemplate;
    return replaced;
  }

  /**
   * Returns the last {@code count} elements of a list. Strips an option prefix, such as {@code
   * --peers=} in {@code --peers=a:1,b:2}.
   */
  private static List<String> lastElements(String list, String separator, int count) {
    List<String> elements = new ArrayList<>(List.of(list.split(separator)));
    while (countEqualsSigns(elements.getFirst()) > countEqualsSigns(elements.getLast())) {
      elements.set(0, elements.getFirst().split("=", 2)[1]);
    }
    return elements.subList(Math.max(0, elements.size() - count), elements.size());
  }

  private static long countEqualsSigns(String text) {
    return text.chars().filter(it -> it == '=').count();
  }

  /**
   * Merges the servers' strings, token by token, into one template. Empty if they differ in a way
   * that no placeholder can express.
   */
  private Optional<String> commonTemplate(
      List<String> texts, List<Integer> servers, boolean mayRename) {
    List<List<String>> tokensByServer =
        texts.stream()
            .map(text -> TOKEN.matcher(text).results().map(MatchResult::group).toList())
            .toList();
    if (tokensByServer.size() != servers.size()
        || tokensByServer.stream().map(List::size).distinct().count() != 1) {
      return Optional.empty();
    }
    StringBuilder template = new StringBuilder();
    for (int i = 0; i < tokensByServer.getFirst().size(); i++) {
      int tokenIndex = i;
      List<String> tokens = tokensByServer.stream().map(row -> row.get(tokenIndex)).toList();
      // A timeout of 5000 is not the port 5000.
      boolean isQuantity =
          template
              .substring(Math.max(0, template.length() - OPTION_NAME_LOOKBACK_CHARS))
              .matches("(?is).*(timeout|ms|interval|size|count)\\W+");
      Optional<String> token =
          isQuantity && Set.copyOf(tokens).size() == 1
              ? Optional.of(tokens.getFirst())
              : generalizeToken(tokens, servers, mayRename);
      if (token.isEmpty()) {
        return Optional.empty();
      }
      template.append(token.get());
    }
    return Optional.of(template.toString());
  }

  /** Merges the tokens that the servers have at one position into a placeholder or a literal. */
  private Optional<String> generalizeToken(
      List<String> tokens, List<Integer> servers, boolean mayRename) {
    Set<String> portNames =
        servers.getFirst() == NO_SERVER ? Set.of() : ports.get(servers.getFirst()).keySet();
    for (String name : portNames) {
      List<String> ownPorts =
          servers.stream().map(i -> String.valueOf(ports.get(i).get(name))).toList();
      if (tokens.equals(ownPorts)) {
        return Optional.of("{" + name + "}");
      }
    }
    String first = tokens.getFirst();
    if (Set.copyOf(tokens).size() == 1) {
      return Optional.of(nodePortPlaceholder(first).orElse(first));
    }
    if (tokens.stream().allMatch(it -> it.matches("\\d{1,5}") && !it.matches(anyPortRegex))) {
      return offsetPlaceholder(
          "number",
          tokens.stream().map(Integer::valueOf).toList(),
          servers.stream().map(i -> i + 1).toList());
    }
    boolean areDistinctNames =
        Set.copyOf(tokens).size() == tokens.size() && first.matches("[A-Za-z]+");
    return mayRename && areDistinctNames ? Optional.of("{id}") : Optional.empty();
  }

  /** A placeholder such as {@code {n2.client}}, if the token is one server's port. */
  private Optional<String> nodePortPlaceholder(String token) {
    for (int i = 0; i < ports.size(); i++) {
      for (Map.Entry<String, Integer> port : ports.get(i).entrySet()) {
        if (token.equals(port.getValue().toString())) {
          return Optional.of("{n%d.%s}".formatted(i + 1, port.getKey()));
        }
      }
    }
    return Optional.empty();
  }

  /** Returns a placeholder such as {@code {number|-1}}, if values[i] - bases[i] is constant. */
  static Optional<String> offsetPlaceholder(
      String name, List<Integer> values, List<Integer> bases) {
    List<Integer> offsets =
        IntStream.range(0, values.size())
            .mapToObj(i -> values.get(i) - bases.get(i))
            .distinct()
            .toList();
    if (offsets.size() > 1) {
      return Optional.empty();
    }
    int offset = offsets.getFirst();
    return Optional.of(offset == 0 ? "{" + name + "}" : "{%s|%+d}".formatted(name, offset));
  }
}
