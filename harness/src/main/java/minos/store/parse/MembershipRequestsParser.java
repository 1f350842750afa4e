package minos.store.parse;

import java.util.List;
import java.util.Optional;
import minos.store.description.MembershipRequests;
import minos.store.request.Placeholders;
import minos.store.request.RequestDescription;
import minos.yaml.MalformedYamlException;
import minos.yaml.YamlFields;
import minos.yaml.YamlNode;

/**
 * Parses the key {@code members} of a store description: the requests that add and remove servers,
 * or {@code automatic}.
 */
final class MembershipRequestsParser {
  static final String KEY = "members";

  private static final String AUTOMATIC = "automatic";

  private MembershipRequestsParser() {}

  static Optional<MembershipRequests> members(YamlFields root, Placeholders places)
      throws MalformedYamlException {
    Optional<YamlNode> node = root.node(KEY);
    if (node.isEmpty()) {
      return Optional.empty();
    }
    if (node.get() instanceof YamlNode.Scalar text) {
      if (!text.text().equals(AUTOMATIC)) {
        throw root.error(KEY, "is '" + text.text() + "'; use 'automatic', or 'add' and 'remove'");
      }
      return Optional.of(MembershipRequests.AUTOMATIC);
    }
    YamlFields part = root.parts(KEY).getFirst();
    part.requireKnownKeys(List.of("add", "remove", "list"));
    Optional<RequestDescription> add = RequestDescriptionParser.change(part, "add", places);
    Optional<RequestDescription> remove = RequestDescriptionParser.change(part, "remove", places);
    if (add.isEmpty() || remove.isEmpty()) {
      throw root.error(KEY, "needs 'add' and 'remove', each with 'http:' or 'command:' below it");
    }
    return Optional.of(
        new MembershipRequests(
            add, remove, RequestDescriptionParser.question(part, "list", places)));
  }
}
