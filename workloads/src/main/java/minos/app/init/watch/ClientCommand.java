package minos.app.init.watch;

import static minos.app.init.project.DescriptionText.quoted;

import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import minos.app.init.project.DescriptionText;
import minos.local.CommandSplitter;
import minos.local.ShellText;
import minos.store.request.RequestTemplate;
import minos.store.request.TextTemplate;

/** A command line of the store's own client, which runs once for each operation. */
record ClientCommand(String text) implements ExampleRequest {

  /**
   * @throws IllegalArgumentException if a quotation mark is not closed
   */
  static ClientCommand of(String command) {
    List<String> unused = CommandSplitter.of(command);
    return new ClientCommand(command.strip());
  }

  @Override
  public OptionalInt portAmong(List<Integer> listening) {
    return Pattern.compile(PlaceholderFinder.anyOf(listening))
        .matcher(text)
        .results()
        .mapToInt(it -> Integer.parseInt(it.group()))
        .findFirst();
  }

  /**
   * A list of servers becomes one, so that Minos chooses the node, and the client has no other to
   * retry.
   */
  @Override
  public ClientCommand forAnyOf(List<Integer> ports) {
    String port = PlaceholderFinder.anyOf(ports);
    String server = LOCAL_HOST + ":" + port;
    return new ClientCommand(
        text.replaceAll(server + "([,; ](\\w+://)?" + server + ")*", PROBED)
            .replaceAll(port + "(," + port + ")*", "{client}"));
  }

  @Override
  public ClientCommand withText(String other) {
    return new ClientCommand(other);
  }

  /** Without the program, its files, the names of options, and the server. */
  @Override
  public List<String> parts() {
    return CommandSplitter.of(text).stream()
        .skip(1)
        .map(word -> word.replaceFirst("^-[\\w.-]+", "").replaceAll("\\S*\\{client}|\\\\[rn]", " "))
        .filter(word -> !word.matches("\\.\\S*|\\S+\\.[a-z]+"))
        // A word with blanks is a value, or a line such as "SET foo bar".
        .flatMap(word -> ExampleRequest.split(word.replace(' ', ',') + "," + word).stream())
        .filter(part -> part.matches("\\w.*") && !part.matches(LOCAL_HOST))
        .toList();
  }

  /** Pipes, variables and the like need a shell. */
  private String command() {
    boolean needsShell =
        text.replaceAll("'[^']*'|\\|base64}", "").matches("(?s)\\w+=.*|.*[|&;<>$`].*");
    return needsShell ? ShellText.words(List.of("bash", "-c", text)) : text;
  }

  @Override
  public RequestTemplate template() {
    return new RequestTemplate.Command(
        CommandSplitter.of(command()).stream().map(TextTemplate::new).toList());
  }

  @Override
  public void describe(DescriptionText lines, String indent, String server) {
    lines.line(indent + "command: " + quoted(command().replace(PROBED, server)));
  }
}
