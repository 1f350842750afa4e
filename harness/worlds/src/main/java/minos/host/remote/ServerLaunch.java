package minos.host.remote;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import minos.cluster.StoredFiles;
import minos.host.ServerFile;
import minos.host.cluster.FileGlob;
import minos.local.ShellText;

/**
 * How a server is started on a {@link RemoteHost}; paths are those that the server sees.
 *
 * @param prelude lines for the shell that precede the command, such as a change of the folder
 * @param files that it gets before it starts, unless it has them already
 * @param logs files that are collected after the run
 * @param layout tells the kind of a file by its name in {@code data}
 */
public record ServerLaunch(
    String prelude,
    List<String> command,
    Map<String, String> environment,
    List<ServerFile> files,
    Path data,
    List<FileGlob> logs,
    BiPredicate<StoredFiles.Kind, String> layout) {

  /** The script {@code launch} of {@code node.sh}. */
  String script(String folder) {
    String variables =
        environment.entrySet().stream()
            .map(each -> "export " + ShellText.word(each.getKey() + "=" + each.getValue()) + "\n")
            .collect(Collectors.joining());
    return """
    read -r mark <%1$s/mark
    ulimit -w "$mark" || ulimit -x "$mark" # the option for file locks in dash, and in bash
    echo $$ >%1$s/first
    (
    %2$s%3$s
    exec %4$s
    ) </dev/null >>%1$s/output 2>&1
    echo $? >%1$s/exit
    """
        .formatted(folder, variables, prelude, ShellText.words(command));
  }
}
