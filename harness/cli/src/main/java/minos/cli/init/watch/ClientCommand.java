package minos.cli.init.watch;

import static minos.cli.init.project.DescriptionText.quoted;

import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import minos.cli.init.project.DescriptionText;
import minos.local.CommandSplitter;
import minos.local.ShellText;
import minos.store.request.RequestTemplate;
import minos.store.request.TextTemplate;

/**
 * A command line for the store's CLI client, run once per operation. In its text, the placeholder
 * <code>{client}</code> stands for a server's client port.
 */
record ClientCommand(String text) implements ExampleRequest {
  /** Matches {@code ./client} or {@code client.py}. */
  private static final String FILE_NAME_REGEX = "\\.\\S*|\\S+\\.[a-z]+";

  /**
   * Parses a command line.
   *
   * @throws IllegalArgumentException if a quotation mark is not closed
   */
  static ClientCommand of(String command) {
    List<String> unused = CommandSplitter.split(command); // only checks the quotation marks
    return new ClientCommand(command.strip());
  }

  @Override
  public OptionalInt findPort(List<Integer> openPorts) {
    return Pattern.compile(PlaceholderFinder.anyPortRegex(openPorts))
        .matcher(text)
        .results()
        .mapToInt(it -> Integer.parseInt(it.group()))
        .findFirst();
  }

  /**
   * Replaces a list of servers with a single server, so that Minos chooses the node, and the client
   * cannot retry on another.
   */
  @Override
  public ClientCommand withPortPlaceholder(List<Integer> ports) {
    String port = PlaceholderFinder.anyPortRegex(ports);
    String server = LOCAL_HOST_REGEX + ":" + port;
    String serverList = server + "([,; ](\\w+://)?" + server + ")*";
    String portList = port + "(," + port + ")*";
    return new ClientCommand(
        text.replaceAll(serverList, LOCAL_SERVER_ADDRESS).replaceAll(portList, "{client}"));
  }

  @Override
  public ClientCommand withText(String newText) {
    return new ClientCommand(newText);
  }

  /** The words that may be key or value: all but program, files, option names and address. */
  @Override
  public List<String> candidateTokens() {
    String optionName = "^-[\\w.-]+";
    String addressOrEscapedNewline = "\\S*\\{client}|\\\\[rn]";
    return CommandSplitter.split(text).stream()
        .skip(1)
        .map(word -> word.replaceFirst(optionName, "").replaceAll(addressOrEscapedNewline, " "))
        .filter(word -> !word.matches(FILE_NAME_REGEX))
        // An argument with spaces is either a value or a whole command, such as "SET foo bar".
        // So offer both its words and the whole; tokenize splits at commas.
        .flatMap(word -> ExampleRequest.tokenize(word.replace(' ', ',') + "," + word).stream())
        .filter(part -> part.matches("\\w.*") && !part.matches(LOCAL_HOST_REGEX))
        .toList();
  }

  /** The command, wrapped in bash if it uses pipes, variables or redirections. */
  private String command() {
    // Ignore quoted text, and the "|" in a placeholder such as {key|base64}.
    String unquotedText = text.replaceAll("'[^']*'|\\|base64}", "");
    boolean needsShell = unquotedText.matches("(?s)\\w+=.*|.*[|&;<>$`].*");
    return needsShell ? ShellText.quoteAll(List.of("bash", "-c", text)) : text;
  }

  @Override
  public RequestTemplate template() {
    return new RequestTemplate.Command(
        CommandSplitter.split(command()).stream().map(TextTemplate::new).toList());
  }

  @Override
  public void writeTo(DescriptionText lines, String indent, String server) {
    lines.line(indent + "command: " + quoted(command().replace(LOCAL_SERVER_ADDRESS, server)));
  }
}
