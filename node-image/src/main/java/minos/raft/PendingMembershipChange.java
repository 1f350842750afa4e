package minos.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A membership change that an operator has requested and a leader is carrying out.
 *
 * @param before the membership before this change
 * @param requests all requests for this change; they will get the same answer
 */
record PendingMembershipChange(
    MembershipChange requested,
    Membership before,
    List<Long> requests,
    SortedMap<NodeId, LearnerCatchUp> catchingUp) {
  PendingMembershipChange(long request, MembershipChange requested, Membership before) {
    this(requested, before, new ArrayList<>(List.of(request)), new TreeMap<>());
  }
}
