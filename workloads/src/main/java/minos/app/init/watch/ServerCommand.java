package minos.app.init.watch;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.local.CommandSplitter;
import minos.local.LocalProgram;

/**
 * Chooses the command of a server so that later runs test the present code, on any machine. What
 * /proc shows may be a file in a build cache, or an interpreter that only this machine has.
 */
final class ServerCommand {
  /** What may surround a plain command; /proc shows the folder and the variables anyway. */
  private static final String AROUND =
      "^((export PORT=\\d+;|cd \\S+ *(&&|;)|\\w+=\\S*|nohup|exec) +)+|( +[\\d&]?>>? *\\S+)* *&? *$";

  /** These may set ports and folders that only the command of the server shows. */
  private static final String SCRIPTS = ".*\\.sh|(ba)?sh|make|npm|yarn|env";

  private ServerCommand() {}

  /**
   * @param typed a {@code --start} that has started only this server
   * @param seen the words of its process
   */
  static List<String> preferringTyped(String typed, List<String> seen) {
    String plain = typed.strip().replaceAll(AROUND, "");
    if (plain.replaceAll("'[^']*'", "").matches("(?s).*[|&;<>$`*~#(].*")) {
      return seen;
    }
    List<String> words = CommandSplitter.of(plain);
    List<String> arguments = seen.subList(1, seen.size());
    boolean passesAll =
        words.size() > arguments.size()
            && words.subList(words.size() - arguments.size(), words.size()).equals(arguments);
    return words.getFirst().matches("mvn|\\./mvnw")
            || (passesAll && !words.getFirst().matches(SCRIPTS))
        ? words
        : seen;
  }

  /**
   * Turns {@code /opt/python/bin/python3} into {@code python3}, if that starts the same program.
   */
  static List<String> withProgramByName(List<String> seen) {
    Path program = Path.of(seen.getFirst());
    String name = String.valueOf(program.getFileName());
    // A version manager has its programs beside its folder of shims.
    boolean isOnPath =
        program.isAbsolute()
            && LocalProgram.find(name)
                .filter(it ->
                    it.equals(program)
                        || (it.endsWith("shims/" + name)
                            && program.startsWith(it.resolve("../..").normalize())))
                .isPresent();
    return isOnPath ? Stream.concat(Stream.of(name), seen.stream().skip(1)).toList() : seen;
  }

  /** Turns {@code conf:lib/*} of a server in the folder {@code a} into {@code a/conf:a/lib/*}. */
  static String classPathFrom(Path project, Path folder, String classPath) {
    return Stream.of(classPath.split(":", -1))
        .map(folder::resolve)
        .map(it -> it.startsWith(project) ? project.relativize(it) : it)
        .map(it -> it.toString().isEmpty() ? "." : it.toString())
        .collect(Collectors.joining(":"));
  }

  static boolean isGoRun(List<String> words) {
    return String.join(" ", words).matches("(?s)(\\S*/)?go run .*");
  }

  /**
   * The same command for a server that must run in {@code {data}}, if its tool must run in the
   * project. Empty for other tools.
   */
  static Optional<String> goRunInData(String command) {
    return Optional.of(command.replaceFirst("\\bgo run ", "go run -exec 'env -C {data}' "))
        .filter(it -> !it.equals(command));
  }

  /** The files in a command that the start has built, or that only this machine has. */
  static Stream<String> questions(String command, Path project, Instant began) {
    return Stream.of(command.split("[\\s=:']+"))
        .distinct()
        .filter(word -> word.contains("/") && project.resolve(word).toFile().isFile())
        .flatMap(word -> {
          if (project.resolve(word).toFile().lastModified() > began.toEpochMilli()) {
            return Stream.of(
                "who builds %s? Your start did, but a run does not, and would test old code"
                    .formatted(word));
          }
          return word.matches("/(?!(usr|bin|etc)/).*")
              ? Stream.of(
                  "do other machines have %s? If not, name it from this folder".formatted(word))
              : Stream.empty();
        });
  }
}
