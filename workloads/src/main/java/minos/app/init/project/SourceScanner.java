package minos.app.init.project;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Searches source code of any language for the settings, the port and the paths of a server. Its
 * patterns match the usual ways to write them; everything else is left to the user.
 */
final class SourceScanner {
  /**
   * Matches code that reads an environment variable, such as {@code os.Getenv("PORT")}, {@code
   * process.env.PORT} or {@code environ.get("PORT", 80)}.
   */
  private static final Pattern VARIABLE =
      Pattern.compile(
          "(?:[gG]etenv|LookupEnv|environ|env::var\\w*|ENV|EnvironmentVariable|process\\.env)"
              + "\\W{1,4}(?:\\w+\\W{1,2})?[\"']?([A-Z][A-Z0-9_]+)\\b");

  /**
   * Matches an option such as {@code "--port"}, as the argument parsers of most languages contain
   * it.
   */
  private static final Pattern OPTION = Pattern.compile("[\"'](--[a-z][a-z0-9-]+)[\"'=]");

  private static final Pattern GO_OPTION =
      Pattern.compile("flag\\.\\w+\\((?:&[\\w.]+,\\s*)?\"([a-z][a-z0-9_.-]*)\"");
  private static final Pattern RUST_OPTION =
      Pattern.compile(
          "#\\[(?:arg|clap|structopt)\\([^\\]]*\\blong\\b[^\\]]*\\)\\]\\s*(?:pub\\s+)?(\\w+)\\s*:");

  private static final Pattern PORT =
      Pattern.compile(
          "(?i)(?:\\bport\\b\\W{1,4}|listen\\w*\\(\\W*(?:[\\w.]+\\W{1,3})?|InetSocketAddress\\(|"
              + "ServerSocket\\(|[\"'](?:[\\w.]*):)(\\d{4,5})\\b");

  /**
   * Matches a path with a key, such as {@code "/kv/<key>"}, {@code "/kv/{key}"} or {@code
   * "/kv/:key"}, in strings or comments.
   */
  private static final Pattern PATH_WITH_KEY =
      Pattern.compile("[\"'`\\s](/(?:[\\w.-]+/)*)(?:<[\\w:]+>|\\{\\w+\\}|:\\w+)(?=[\"'`\\s?])");

  private static final Pattern PATH =
      Pattern.compile(
          "(?:HandleFunc|Handle|createContext)\\(\\s*\"(?:[A-Z]+ )?(/(?:[\\w/-]+/)?)\"");

  private static final Pattern PUT =
      Pattern.compile("\\bPUT\\b|MethodPut|do_PUT|\\.put\\([\"'`]/|PutMapping");
  private static final Pattern NUMBER =
      Pattern.compile(
          "(?i)\\bint(?:eger)?\\b|atoi|parseInt|\\bnumber\\b|[iu](?:32|64)\\b|flag\\.U?int");

  private static final Pattern ARGUMENTS =
      Pattern.compile(
          "sys\\.argv\\[|process\\.argv\\[|os\\.Args\\[|\\bargs?\\[\\d|ARGV\\[|\\$1\\b");

  private final Map<SettingPurpose, ServerSetting> settings = new EnumMap<>(SettingPurpose.class);
  private Optional<ProjectFileMatch> port = Optional.empty();
  private Optional<ProjectFileMatch> keys = Optional.empty();
  private boolean putsKeys;
  private Optional<ProjectFileMatch> arguments = Optional.empty();

  private SourceScanner() {}

  static SourceFindings scan(ProjectFiles files) throws IOException {
    SourceScanner scanner = new SourceScanner();
    for (Path file : files.sources()) {
      scanner.add(files.name(file), Files.readString(file, StandardCharsets.ISO_8859_1));
    }
    return scanner.findings();
  }

  void add(String file, String code) {
    addSettings(file, code, VARIABLE, "");
    addSettings(file, code, OPTION, "");
    addSettings(file, code, GO_OPTION, "--");
    addSettings(file, code, RUST_OPTION, "--");
    port = port.or(() -> first(file, code, PORT));
    keys = keys.or(() -> first(file, code, PATH_WITH_KEY)).or(() -> first(file, code, PATH));
    putsKeys |= PUT.matcher(code).find();
    arguments =
        arguments.or(() ->
            first(file, code, ARGUMENTS)
                .map(it -> new ProjectFileMatch(PositionalArguments.in(code), it.place())));
  }

  private void addSettings(String file, String code, Pattern pattern, String prefix) {
    Matcher match = pattern.matcher(code);
    while (match.find()) {
      String word = match.group(1);
      String name = prefix.isEmpty() ? word : prefix + word.replace('_', '-');
      SettingPurpose.of(name)
          .ifPresent(purpose -> {
            String value = placeholder(purpose, line(code, match.start()));
            ServerSetting setting =
                new ServerSetting(name, purpose, value, place(file, code, match.start()));
            ServerSetting unused = settings.putIfAbsent(purpose, setting);
          });
    }
  }

  /**
   * @param line the code that reads the setting, which may show that an id is a number
   */
  static String placeholder(SettingPurpose purpose, String line) {
    return purpose == SettingPurpose.ID && NUMBER.matcher(line).find()
        ? "{number}"
        : purpose.placeholder();
  }

  private static Optional<ProjectFileMatch> first(String file, String code, Pattern pattern) {
    Matcher match = pattern.matcher(code);
    return match.find()
        ? Optional.of(
            new ProjectFileMatch(
                match.groupCount() == 0 ? match.group() : match.group(1),
                place(file, code, match.start())))
        : Optional.empty();
  }

  private static String place(String file, String code, int at) {
    return file + ":" + (1 + code.substring(0, at).chars().filter(each -> each == '\n').count());
  }

  private static String line(String code, int at) {
    int end = code.indexOf('\n', at);
    return code.substring(code.lastIndexOf('\n', at) + 1, end < 0 ? code.length() : end);
  }

  private SourceFindings findings() {
    return new SourceFindings(List.copyOf(settings.values()), port, keys, putsKeys, arguments);
  }
}
