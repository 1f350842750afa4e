package minos.store.parse;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import minos.store.description.BuiltInClientDescription;
import minos.store.description.ClientProgramDescription;
import minos.store.driver.StoreProtocol;
import minos.store.request.Placeholders;
import minos.store.request.StoreOperation;
import minos.store.request.TextTemplate;
import minos.yaml.MalformedYamlException;
import minos.yaml.YamlFields;
import minos.yaml.YamlNode;

/**
 * Parses {@code client} in a store description: the command of a client program, or a protocol for
 * which Minos has a client, such as {@code {redis: "{address}:{client}"}}.
 */
record ClientDescriptionParser(YamlFields root, Placeholders places) {
  private static final String CLIENT = "client";
  private static final String OPERATIONS = "operations";
  private static final String USER = "user";
  private static final String PASSWORD = "password";

  /** Returns the client program; empty if the file has none. */
  Optional<ClientProgramDescription> program(Path folder) throws MalformedYamlException {
    Optional<String> command = root.text(CLIENT);
    Set<StoreOperation> operations = operations();
    if (command.isEmpty()) {
      if (!operations.isEmpty()) {
        throw root.error(OPERATIONS, "needs 'client', the program that carries them out");
      }
      return Optional.empty();
    }
    if (operations.isEmpty()) {
      throw root.error(
          CLIENT,
          "needs 'operations', the operations that the program supports, such as [read, write]");
    }
    return Optional.of(
        new ClientProgramDescription(
            place(),
            folder,
            Placeholders.words(root, CLIENT, command.get(), places.ofServer()),
            operations));
  }

  /** Returns the built-in client; empty if the file names no protocol. */
  Optional<BuiltInClientDescription> driver() throws MalformedYamlException {
    if (!(root.node(CLIENT).orElse(null) instanceof YamlNode.Mapping)) {
      return Optional.empty();
    }
    YamlFields part = root.parts(CLIENT).getFirst();
    List<String> known = new ArrayList<>(StoreProtocol.labels());
    known.addAll(List.of(USER, PASSWORD));
    part.requireKnownKeys(known);
    List<String> named =
        StoreProtocol.labels().stream().filter(label -> part.node(label).isPresent()).toList();
    if (named.size() != 1) {
      throw root.error(
          CLIENT,
          "needs exactly one of these protocols: " + String.join(", ", StoreProtocol.labels()));
    }
    StoreProtocol protocol = StoreProtocol.named(named.getFirst()).orElseThrow();
    TextTemplate address = new TextTemplate(part.required(protocol.label(), protocol.example()));
    Placeholders.requireKnown(part, protocol.label(), address, places.ofServer());
    Set<StoreOperation> chosen = operations();
    BuiltInClientDescription driver =
        new BuiltInClientDescription(
            place(),
            protocol,
            address,
            Placeholders.withEnvironment(part, USER, part.text(USER).orElse("")),
            Placeholders.withEnvironment(part, PASSWORD, part.text(PASSWORD).orElse("")),
            chosen.isEmpty() ? StoreOperation.of(protocol.workloads()) : chosen);
    if (driver.workloads().isEmpty()) {
      throw root.error(
          OPERATIONS,
          "has too few operations for any workload of the %s client; remove the key, or choose from: %s"
              .formatted(protocol.label(), words(StoreOperation.of(protocol.workloads()))));
    }
    return Optional.of(driver);
  }

  private static String words(Set<StoreOperation> operations) {
    return String.join(", ", operations.stream().map(StoreOperation::word).toList());
  }

  private String place() {
    return root.file() + ":" + root.line(CLIENT);
  }

  private Set<StoreOperation> operations() throws MalformedYamlException {
    Set<StoreOperation> operations = EnumSet.noneOf(StoreOperation.class);
    for (String name : root.texts(OPERATIONS)) {
      operations.add(
          StoreOperation.named(name)
              .orElseThrow(() ->
                  root.error(
                      OPERATIONS,
                      "has '" + name + "'; known operations: " + StoreOperation.all())));
    }
    return operations;
  }
}
