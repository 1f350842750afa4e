package minos.client;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import minos.raft.Entry;
import minos.raft.NodeId;
import minos.raft.Role;

/** The answer to a {@link ServerAdminRequest}. */
public sealed interface ServerAdminResponse {
  /**
   * The current state of a server.
   *
   * @param detached whether {@link ServerAdminRequest.Detach} has cut it off from all other servers
   * @param servers the servers of its cluster, with their addresses
   * @param learners servers that do not vote
   */
  record ServerStatus(
      NodeId self,
      long term,
      Role role,
      Optional<NodeId> leader,
      LogIndices log,
      boolean detached,
      Map<NodeId, String> servers,
      Set<NodeId> learners)
      implements ServerAdminResponse {}

  /**
   * The first, commit, applied and last index of a server's log.
   *
   * @param firstIndex the first index that is not compacted
   */
  record LogIndices(long firstIndex, long commitIndex, long appliedIndex, long lastIndex) {}

  /** Contiguous log entries, possibly none; those after {@code commitIndex} are not committed. */
  record LogEntries(long commitIndex, List<Entry> entries) implements ServerAdminResponse {}

  record Done() implements ServerAdminResponse {}

  /** The request failed for this reason. */
  record Refused(String why) implements ServerAdminResponse {}
}
