package minos.store.parse;

import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import minos.store.description.MembershipRequests;
import minos.store.description.MembershipRequests.Change;
import minos.store.request.Placeholders;
import minos.store.request.RequestDescription;
import minos.yaml.YamlFields;
import minos.yaml.YamlNode;

/**
 * Parses the key {@code members} of a store description: the requests that change the members, or
 * {@code automatic}.
 */
final class MembershipRequestsParser {
  static final String KEY = "members";

  private static final String AUTOMATIC = "automatic";

  private MembershipRequestsParser() {}

  static Optional<MembershipRequests> members(YamlFields root, Placeholders places) {
    if (!root.has(KEY)) {
      return Optional.empty();
    }
    if (root.node(KEY).orElseThrow() instanceof YamlNode.Scalar text) {
      if (!text.text().equals(AUTOMATIC)) {
        throw root.error(KEY, "is '" + text.text() + "'; use 'automatic', or 'add' and 'remove'");
      }
      return Optional.of(MembershipRequests.AUTOMATIC);
    }
    YamlFields part = root.firstPart(KEY);
    part.requireKnownKeys(
        Stream.concat(Stream.of(Change.values()).map(Change::label), Stream.of("list")).toList());
    Map<Change, RequestDescription> changes = new EnumMap<>(Change.class);
    for (Change change : Change.values()) {
      RequestDescriptionParser.change(part, change.label(), places)
          .ifPresent(request -> changes.put(change, request));
    }
    if (!changes.containsKey(Change.ADD) || !changes.containsKey(Change.REMOVE)) {
      throw root.error(KEY, "needs 'add' and 'remove', each with 'http:' or 'command:' below it");
    }
    return Optional.of(
        new MembershipRequests(
            changes, RequestDescriptionParser.question(part, "list", places.ofServer())));
  }
}
