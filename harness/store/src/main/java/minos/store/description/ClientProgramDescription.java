package minos.store.description;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import minos.local.LocalProgram;
import minos.store.request.StoreCommandFactory;
import minos.store.request.TextTemplate;

/**
 * Describes a client program: its command, and the operations that it supports.
 *
 * @param location file and line of the command, for error messages
 * @param folder working directory
 */
public record ClientProgramDescription(
    String location, Path folder, List<TextTemplate> argv, Set<String> operations) {

  /** The command that starts a client of one server. */
  public LocalProgram command(String node, ClusterPlaceholders cluster) {
    return StoreCommandFactory.create(
        cluster.valuesForClient(node, argv).fillArgv(argv), folder, /* environment= */ Map.of());
  }
}
