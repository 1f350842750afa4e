package minos.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A membership change that an operator has requested and a leader is carrying out.
 *
 * @param oldMembership the membership before this change
 * @param requestIds all requests for this change; they will get the same answer
 */
record PendingMembershipChange(
    MembershipChange requested,
    Membership oldMembership,
    List<Long> requestIds,
    SortedMap<NodeId, LearnerCatchUp> catchUpByLearner) {
  PendingMembershipChange(long request, MembershipChange requested, Membership oldMembership) {
    this(requested, oldMembership, new ArrayList<>(List.of(request)), new TreeMap<>());
  }
}
