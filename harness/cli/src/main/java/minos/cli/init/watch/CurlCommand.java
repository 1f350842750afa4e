package minos.cli.init.watch;

import static minos.cli.init.project.DescriptionText.quoted;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import minos.cli.init.project.DescriptionText;
import minos.store.request.RequestTemplate;
import minos.store.request.TextTemplate;
import minos.text.Base64Text;

/**
 * The request that a curl command sends to this machine.
 *
 * @param path the path, including the query
 * @param body empty for none
 */
record CurlCommand(
    String method, boolean isHttps, int port, String path, List<String> headers, String body)
    implements ExampleRequest {
  private static final Pattern URL =
      Pattern.compile(
          "(?:https?://)?(?:(?<login>[^/@\\s]+)@)?"
              + LOCAL_HOST_REGEX
              + ":(?<port>\\d{1,5})(?<path>[/?].*)?");

  /** Options that change only what curl prints, or how long it tries. */
  private static final Pattern IGNORED_FLAGS =
      Pattern.compile(
          "-[fgiksvLNS4#]|--(silent|show-error|fail(-with-body)?|include|verbose|insecure|globoff|compressed|ipv4|http1\\.1|location(-trusted)?|post30\\d|no-buffer|no-progress-meter|retry-connrefused|retry-all-errors)");

  private static final Pattern IGNORED_WITH_VALUE =
      Pattern.compile(
          "-[mowD]|--(max-time|connect-timeout|output|write-out|dump-header|noproxy|max-redirs|retry(-delay|-max-time)?)");
  private static final String SHORT_OPTIONS_WITH_VALUE = "XHdubAmowD";

  /**
   * Parses the arguments of curl.
   *
   * @throws IllegalArgumentException with a one-line message if Minos cannot send the same request
   */
  static CurlCommand of(ToolArguments arguments) {
    Options options = new Options();
    while (arguments.hasNext()) {
      String argument = arguments.next();
      if (argument.matches("(?s)-[^-].+")) { // split combined options, such as -sXPUT
        boolean takesValue = SHORT_OPTIONS_WITH_VALUE.indexOf(argument.charAt(1)) >= 0;
        String remainder = argument.substring(2);
        arguments.pushBack(takesValue ? remainder : "-" + remainder);
        argument = argument.substring(0, 2);
      }
      options.add(argument, arguments);
    }
    return options.request();
  }

  private static final class Options {
    private final List<String> headers = new ArrayList<>();
    private final List<String> data = new ArrayList<>();
    private String method = "";
    private String url = "";
    private boolean hasDataInQuery;

    void add(String argument, ToolArguments rest) {
      switch (argument) {
        case "-X", "--request" -> method = rest.nextValue();
        case "-G", "--get" -> hasDataInQuery = true;
        case "-H", "--header" -> headers.add(rest.nextValue());
        case "-A", "--user-agent" -> headers.add("User-Agent: " + rest.nextValue());
        case "-b", "--cookie" -> headers.add("Cookie: " + rest.nextValue());
        case "-u", "--user" -> logIn(rest.nextValue());
        case "-d", "--data", "--data-binary", "--json" -> data.add(rest.nextBody(argument));
        case "--data-raw" -> data.add(rest.nextValue());
        case "--data-urlencode" ->
            data.add(
                URLEncoder.encode(rest.nextBody(argument), StandardCharsets.UTF_8)
                    .replaceFirst("%3D", "=")); // keeps the "=" of name=value
        case "--url" -> url = rest.nextValue();
        default -> addOther(argument, rest);
      }
    }

    private void logIn(String userAndPassword) {
      headers.add("Authorization: Basic " + Base64Text.encode(userAndPassword));
    }

    private void addOther(String argument, ToolArguments rest) {
      if (IGNORED_WITH_VALUE.matcher(argument).matches()) {
        String unusedValue = rest.nextValue();
      } else if (URL.matcher(argument).matches()) {
        url = argument;
      } else if (argument.startsWith("-") && !IGNORED_FLAGS.matcher(argument).matches()) {
        throw ToolArguments.unknownOption(argument);
      }
    }

    CurlCommand request() {
      Matcher urlMatch = URL.matcher(url);
      if (!urlMatch.matches()) {
        throw new IllegalArgumentException(
            "expected a curl command for HTTP on this machine, such as 'curl"
                + " localhost:8080/key/foo'");
      }
      String login = urlMatch.group("login");
      if (login != null && headers.stream().noneMatch(it -> it.matches("(?i)authorization:.*"))) {
        // Unlike a form, a URL does not write a space as a plus.
        logIn(URLDecoder.decode(login.replace("+", "%2B"), StandardCharsets.UTF_8));
      }
      String givenPath = Objects.requireNonNullElse(urlMatch.group("path"), "");
      String path = givenPath.startsWith("/") ? givenPath : "/" + givenPath;
      String joinedData = String.join("&", data);
      String body = hasDataInQuery ? "" : joinedData;
      if (hasDataInQuery && !joinedData.isEmpty()) {
        path += (path.contains("?") ? "&" : "?") + joinedData;
      }
      boolean isFormData = body.matches("\\w+=.*");
      if (isFormData && headers.stream().noneMatch(it -> it.matches("(?i)content-type:.*"))) {
        headers.add("Content-Type: application/x-www-form-urlencoded");
      }
      String defaultMethod = data.isEmpty() || hasDataInQuery ? "GET" : "POST";
      return new CurlCommand(
          method.isEmpty() ? defaultMethod : method,
          url.startsWith("https:"),
          Integer.parseInt(urlMatch.group("port")),
          path,
          headers,
          body);
    }
  }

  @Override
  public OptionalInt findPort(List<Integer> openPorts) {
    return OptionalInt.of(port);
  }

  @Override
  public String text() {
    return String.join(PART_SEPARATOR, String.join("\n", headers), path, body);
  }

  @Override
  public CurlCommand withText(String newText) {
    String[] parts = newText.split(PART_SEPARATOR, -1);
    List<String> newHeaders = parts[0].lines().toList();
    return new CurlCommand(
        method, isHttps, port, /* path= */ parts[1], newHeaders, /* body= */ parts[2]);
  }

  @Override
  public List<String> candidateTokens() {
    return ExampleRequest.tokenize(path + "/" + body);
  }

  @Override
  public RequestTemplate template() {
    return new RequestTemplate.Http(
        method,
        new TextTemplate(urlAt(LOCAL_SERVER_ADDRESS)),
        body.isEmpty() ? Optional.empty() : Optional.of(new TextTemplate(body)),
        ExampleRequest.headersByName(headers));
  }

  @Override
  public void writeTo(DescriptionText text, String indent, String server) {
    text.line(indent + "http: " + quoted(method + " " + urlAt(server)));
    text.bodyAndHeaders(indent, body, headers);
  }

  private String urlAt(String server) {
    return (isHttps ? "https://" : "http://") + server + path;
  }
}
