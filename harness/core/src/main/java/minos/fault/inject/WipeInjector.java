package minos.fault.inject;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import minos.cluster.FaultNotInjected;
import minos.cluster.Members;
import minos.cluster.Members.Wish;
import minos.cluster.Node;
import minos.fault.NodeChange;

/**
 * Deletes all files of a node. The node has then lost its votes and its log, so it rejoins as a new
 * member: the old member is removed, then the node is added.
 */
record WipeInjector(MembershipChangeRequester requester) implements SingleNodeFaultInjector {

  @Override
  public Injected inject(Node node, NodeChange change) throws FaultNotInjected {
    if (node.state() == Node.State.LOST) {
      throw new FaultNotApplicableException(node.name() + " is down for good");
    }
    node.kill();
    int wipedFileCount = node.files().wipe();
    if (wipedFileCount == 0) {
      throw new FaultNotApplicableException(node.name() + " has no files to wipe");
    }
    if (change == NodeChange.SimpleChange.WIPE_AND_RESTART) {
      node.start();
    }
    return new Injected(
        change,
        List.of("%s: %s, %d files wiped".formatted(node.name(), node.state(), wipedFileCount)));
  }

  @Override
  public List<String> heal(Node node, Set<String> stillFaulty) throws FaultNotInjected {
    if (node.state() == Node.State.LOST) {
      return List.of(node.name() + ": " + node.state());
    }
    Optional<Members> members = requester.cluster().members();
    boolean staysMember =
        members.isEmpty()
            || (members.get().acceptsEmptyMember() && node.state() == Node.State.RUNNING);
    if (staysMember) {
      node.start();
      return List.of(node.name() + ": " + node.state());
    }
    Wish removal = new Wish.Remove(List.of(node.name()));
    // Ask once unconditionally, since requestUntil sends nothing if the node is not a voter. A node
    // that was wiped again while it was still a learner must be removed, too.
    List<String> ignored = requester.members().ask(List.of(removal));
    requester.requestUntil(removal, voters -> !voters.contains(node.name()));
    node.kill();
    if (requester.members().mustJoinBeforeStart()) {
      requester.members().ask(List.of(new Wish.Add(node.name())));
    }
    node.start();
    String evidence =
        requester.requestUntil(new Wish.Add(node.name()), voters -> voters.contains(node.name()));
    return List.of(node.name() + ": " + node.state() + ", " + evidence);
  }
}
