package minos.app.init.watch;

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
 * Makes one text with placeholders of the texts that the servers have, such as their commands.
 * Pure.
 */
final class PlaceholderFinder {
  private static final Pattern TOKEN = Pattern.compile("(?s)\\d+|[A-Za-z]+|.");

  /** By server, the numbers of its ports by name. */
  private final List<Map<String, Integer>> ports;

  /** Matches the port of any server. */
  private final String anyPort;

  private Optional<String> member = Optional.empty();

  PlaceholderFinder(List<Map<String, Integer>> ports) {
    this.ports = ports;
    this.anyPort = anyOf(ports.stream().flatMap(it -> it.values().stream()).toList());
  }

  /** A regular expression for any of some ports. */
  static String anyOf(List<Integer> ports) {
    return ports.stream()
        .map(String::valueOf)
        .collect(Collectors.joining("|", "(?<!\\d)(?:", ")(?!\\d)"));
  }

  /** How the lists that were found name a server. */
  Optional<String> member() {
    return member;
  }

  /**
   * Returns one text for all servers; or one for the first and one for the others; or one for each.
   *
   * @param renames whether names such as a, b and c may become {@code {id}}
   */
  List<String> generalize(List<String> seen, boolean renames) {
    List<String> plain = seen.stream().map(this::withLoopback).toList();
    Optional<String> earlier = member;
    List<String> texts = plain;
    for (String separator : List.of(",", ";", " ")) {
      for (String group : List.of(Placeholders.MEMBERS, Placeholders.OTHERS)) {
        texts = withList(texts, separator, group);
      }
    }
    List<String> forms = forms(texts, renames);
    // A server that keeps its name A would not find itself in a list of n1, n2 and n3.
    if (forms.size() > 1 && !member.equals(earlier) && member.orElse("").contains("{id}")) {
      member = earlier;
      return forms(plain, renames);
    }
    return forms;
  }

  private List<String> forms(List<String> all, boolean renames) {
    List<Integer> servers = IntStream.range(0, all.size()).boxed().toList();
    List<String> each =
        servers.stream()
            .map(at -> common(List.of(all.get(at)), List.of(at), false).orElseThrow())
            .toList();
    return common(all, servers, renames)
        .map(List::of)
        .or(() ->
            common(all.subList(1, all.size()), servers.subList(1, all.size()), false)
                .map(rest -> List.of(each.getFirst(), rest)))
        .orElse(each);
  }

  /** Returns a text that belongs to no server, with placeholders for the ports in it. */
  String withPorts(String text) {
    return common(List.of(withLoopback(text)), List.of(-1), false).orElseThrow();
  }

  /** {@code localhost} and no host may mean ::1, where Minos cannot cut connections. */
  private String withLoopback(String text) {
    return text.replaceAll("(?:localhost|(?<![^\\s=,;'/@])):(" + anyPort + ")", "127.0.0.1:$1");
  }

  /** Replaces a list of servers, if each text has it. */
  private List<String> withList(List<String> texts, String separator, String group) {
    String rest = "[^\\s'\"\\[\\]" + separator + "]*";
    Pattern lists =
        Pattern.compile("%1$s(?:%2$s%1$s)+".formatted(rest + anyPort + rest, separator));
    String place =
        "{" + group + Map.of(",", "", ";", "|;", " ", Placeholders.APART).get(separator) + "}";
    Optional<String> form = member;
    List<String> replaced = new ArrayList<>();
    for (String text : texts) {
      int self = replaced.size();
      List<Integer> listed =
          IntStream.range(0, ports.size())
              .filter(at -> at != self || group.equals(Placeholders.MEMBERS))
              .boxed()
              .toList();
      for (MatchResult list : lists.matcher(text).results().toList()) {
        List<String> elements = lastElements(list.group(), separator, listed.size());
        Optional<String> found =
            common(elements, listed, true)
                .filter(it -> !it.contains("{n1.") && elements.size() == listed.size());
        if (replaced.size() == self && found.isPresent() && found.equals(form.or(() -> found))) {
          form = found;
          replaced.add(text.replace(String.join(separator, elements), place));
        }
      }
      if (replaced.size() == self) {
        return texts;
      }
    }
    member = form;
    return replaced;
  }

  /** The first element loses the option before it, as in {@code --peers=a:1,b:2}. */
  private static List<String> lastElements(String list, String separator, int count) {
    List<String> all = new ArrayList<>(List.of(list.split(separator)));
    while (all.getFirst().split("=", -1).length > all.getLast().split("=", -1).length) {
      all.set(0, all.getFirst().split("=", 2)[1]);
    }
    return all.subList(Math.max(0, all.size() - count), all.size());
  }

  /**
   * Compares the texts of these servers token by token; empty if no placeholder explains a
   * difference.
   */
  private Optional<String> common(List<String> texts, List<Integer> servers, boolean renames) {
    List<List<String>> rows =
        texts.stream()
            .map(text -> TOKEN.matcher(text).results().map(MatchResult::group).toList())
            .toList();
    if (rows.size() != servers.size() || rows.stream().map(List::size).distinct().count() != 1) {
      return Optional.empty();
    }
    StringBuilder common = new StringBuilder();
    for (int at = 0; at < rows.getFirst().size(); at++) {
      int place = at;
      List<String> column = rows.stream().map(row -> row.get(place)).toList();
      // A timeout of 5000 is not the port 5000.
      boolean isAmount =
          common
              .substring(Math.max(0, common.length() - 20))
              .matches("(?is).*(timeout|ms|interval|size|count)\\W+");
      Optional<String> token =
          isAmount && Set.copyOf(column).size() == 1
              ? Optional.of(column.getFirst())
              : explain(column, servers, renames);
      if (token.isEmpty()) {
        return token;
      }
      common.append(token.get());
    }
    return Optional.of(common.toString());
  }

  private Optional<String> explain(List<String> column, List<Integer> servers, boolean renames) {
    for (String name : servers.getFirst() < 0 ? Set.<String>of() : ports.getFirst().keySet()) {
      if (column.equals(
          servers.stream().map(at -> String.valueOf(ports.get(at).get(name))).toList())) {
        return Optional.of("{" + name + "}");
      }
    }
    String first = column.getFirst();
    if (Set.copyOf(column).size() == 1) {
      return IntStream.range(0, ports.size())
          .boxed()
          .flatMap(at ->
              ports.get(at).entrySet().stream()
                  .filter(port -> first.equals(port.getValue().toString()))
                  .map(port -> "{n%d.%s}".formatted(at + 1, port.getKey())))
          .findFirst()
          .or(() -> Optional.of(first));
    }
    if (column.stream().allMatch(it -> it.matches("\\d{1,5}") && !it.matches(anyPort))) {
      return sum(
          "number",
          column.stream().map(Integer::valueOf).toList(),
          servers.stream().map(at -> at + 1).toList());
    }
    return Optional.of("{id}")
        .filter(any ->
            renames && Set.copyOf(column).size() == column.size() && first.matches("[A-Za-z]+"));
  }

  /**
   * Returns a placeholder such as {@code {number|-1}}, if all values are equally far from their
   * bases.
   */
  static Optional<String> sum(String base, List<Integer> values, List<Integer> bases) {
    List<Integer> offsets =
        IntStream.range(0, values.size())
            .mapToObj(at -> values.get(at) - bases.get(at))
            .distinct()
            .toList();
    return Optional.of(offsets.getFirst())
        .filter(any -> offsets.size() == 1)
        .map(offset -> offset == 0 ? "{" + base + "}" : "{%s|%+d}".formatted(base, offset));
  }
}
