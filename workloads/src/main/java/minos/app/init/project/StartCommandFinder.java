package minos.app.init.project;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds out from the build files of a project how its server is started. */
record StartCommandFinder(ProjectFiles files) {
  private static final Pattern START_SCRIPT =
      Pattern.compile("\"start\"\\s*:\\s*\"((?:node|deno|bun) [\\w./ =-]+)\"");
  private static final Pattern MAIN_SCRIPT = Pattern.compile("\"main\"\\s*:\\s*\"([\\w./-]+)\"");
  private static final Pattern SERVER =
      Pattern.compile("(?i)listen|server|\\b(?:bind|port|route)\\b|flask|uvicorn");

  Optional<StartCommand> find() throws IOException {
    List<Search> searches =
        List.of(this::node, this::go, this::rust, this::maven, this::gradle, this::script);
    for (Search search : searches) {
      Optional<StartCommand> command = search.find();
      if (command.isPresent()) {
        return command;
      }
    }
    return Optional.empty();
  }

  private interface Search {
    Optional<StartCommand> find() throws IOException;
  }

  private Optional<StartCommand> node() throws IOException {
    String file = "package.json";
    Optional<String> text = files.text(file);
    Optional<String> start = text.flatMap(it -> first(START_SCRIPT, it));
    Optional<String> main = text.flatMap(it -> first(MAIN_SCRIPT, it)).map(it -> "node " + it);
    String build = Files.exists(files.folder().resolve("node_modules")) ? "" : "npm install";
    return text.map(it -> new StartCommand(start.or(() -> main).orElse("npm start"), build, file));
  }

  private Optional<StartCommand> go() throws IOException {
    String file = "go.mod";
    Optional<String> module =
        files.text(file).flatMap(it -> first(Pattern.compile("(?m)^module\\s+(\\S+)"), it));
    if (module.isEmpty()) {
      return Optional.empty();
    }
    String name = module.get().replaceFirst("/v\\d+$", "").replaceFirst(".*/", "");
    return Optional.of(new StartCommand("./" + name, "go build -o " + name + goMain(), file));
  }

  /** The folder with the main package: that of the project, or the first one below {@code cmd}. */
  private String goMain() throws IOException {
    if (Files.exists(files.folder().resolve("main.go"))) {
      return " .";
    }
    List<Path> commands = matching("cmd", "*");
    return commands.isEmpty() ? " ." : " ./" + files.name(commands.getFirst());
  }

  private Optional<StartCommand> rust() throws IOException {
    String file = "Cargo.toml";
    Pattern name = Pattern.compile("(?m)^name\\s*=\\s*\"([^\"]+)\"");
    return files
        .text(file)
        .flatMap(it -> first(name, it))
        .map(it -> new StartCommand("target/release/" + it, "cargo build --release", file));
  }

  private Optional<StartCommand> maven() throws IOException {
    String file = "pom.xml";
    Optional<String> text = files.text(file).map(StartCommandFinder::ownPartOfPom);
    if (text.isEmpty()) {
      return Optional.empty();
    }
    String artifact = first(element("artifactId"), text.get()).orElse("store");
    String version = first(element("version"), text.get()).orElse("1.0");
    String jar = first(element("finalName"), text.get()).orElse(artifact + "-" + version);
    return Optional.of(jar("target", jar, "mvn package", file));
  }

  private static Pattern element(String name) {
    return Pattern.compile("<" + name + ">\\s*([^<$]+?)\\s*</" + name + ">");
  }

  /** Removes the parts of a {@code pom.xml} that have names and versions of other projects. */
  private static String ownPartOfPom(String text) {
    return text.replaceAll(
        "(?s)<!--.*?-->|<(parent|dependencies|dependencyManagement|plugins|profiles)>.*?</\\1>",
        "");
  }

  private Optional<StartCommand> gradle() throws IOException {
    for (String file : List.of("build.gradle", "build.gradle.kts")) {
      if (files.text(file).isPresent()) {
        String name = String.valueOf(files.folder().toAbsolutePath().normalize().getFileName());
        String build = Files.exists(files.folder().resolve("gradlew")) ? "./gradlew" : "gradle";
        return Optional.of(jar("build/libs", name, build + " build", file));
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the command that runs the largest jar of a folder, since that one contains its
   * libraries, or the expected jar if the folder has none.
   */
  private StartCommand jar(String folder, String expected, String build, String place)
      throws IOException {
    Path largest = null;
    for (Path jar : matching(folder, "*.jar")) {
      if (largest == null || Files.size(jar) > Files.size(largest)) {
        largest = jar;
      }
    }
    String name = largest == null ? folder + "/" + expected + ".jar" : files.name(largest);
    return new StartCommand("java -jar " + name, largest == null ? build : "", place);
  }

  /** A program that needs no build: the first one that looks like a server. */
  private Optional<StartCommand> script() throws IOException {
    for (Path file : files.sources()) {
      String name = files.name(file);
      String interpreter = interpreter(name);
      if (!interpreter.isEmpty()
          && SERVER.matcher(Files.readString(file, StandardCharsets.ISO_8859_1)).find()) {
        return Optional.of(new StartCommand(interpreter + " " + name, "", name));
      }
    }
    return Optional.empty();
  }

  private static String interpreter(String file) {
    return switch (file.substring(file.lastIndexOf('.') + 1)) {
      case "py" -> "python3";
      case "js", "mjs" -> "node";
      case "java" -> "java";
      case "rb" -> "ruby";
      case "pl" -> "perl";
      case "php" -> "php";
      default -> "";
    };
  }

  private List<Path> matching(String folder, String pattern) throws IOException {
    Path parent = files.folder().resolve(folder);
    List<Path> found = new ArrayList<>();
    if (Files.isDirectory(parent)) {
      try (DirectoryStream<Path> each = Files.newDirectoryStream(parent, pattern)) {
        each.forEach(found::add);
      }
    }
    return found.stream().sorted().toList();
  }

  private static Optional<String> first(Pattern pattern, String text) {
    Matcher match = pattern.matcher(text);
    return match.find() ? Optional.of(match.group(1)) : Optional.empty();
  }
}
