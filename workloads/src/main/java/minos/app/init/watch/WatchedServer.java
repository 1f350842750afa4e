package minos.app.init.watch;

import java.nio.file.Path;
import java.util.List;

/**
 * A listening process of the user's cluster.
 *
 * @param variables those that its start has set, as in {@code PORT=8001}
 * @param folder its working directory
 * @param ports in ascending order
 */
record WatchedServer(
    List<String> variables, List<String> words, Path folder, List<Integer> ports) {}
