package minos.store.parse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import minos.check.linear.Linearizability;
import minos.external.ProgramChecker;
import minos.external.ProgramModel;
import minos.external.ProgramWorkload;
import minos.external.UserProgram;
import minos.run.Workload;
import minos.store.description.BuiltInClientDescription;
import minos.store.description.ClientProgramDescription;
import minos.store.description.StoreClients;
import minos.store.description.StoreWorkloads;
import minos.store.driver.StoreProtocol;
import minos.store.http.ConnectionSettings;
import minos.store.http.TlsSettings;
import minos.store.request.Placeholders;
import minos.store.request.RequestDescription;
import minos.store.request.StoreCommandFactory;
import minos.store.request.StoreOperations;
import minos.store.request.TextTemplate;
import minos.yaml.YamlFields;

/**
 * Parses how operations reach a store: requests, the command of a client program, or a protocol for
 * which Minos has a client, such as {@code {redis: "{address}:{client}"}}.
 *
 * @param places of the servers that clients talk to
 */
record ClientDescriptionParser(YamlFields root, DescriptionContext context, Placeholders places) {
  static final String OPERATIONS = "operations";

  private static final String CLIENT = "client";
  private static final String USER = "user";
  private static final String PASSWORD = "password";
  private static final String TLS = "tls";
  private static final String TIMEOUT = "timeout";
  private static final String WORKLOADS = "workloads";
  private static final String GENERATOR = "generator";
  private static final String MODEL = "model";
  private static final String CHECKER = "checker";
  private static final String STATE = "state";
  static final List<String> KEYS = List.of(CLIENT, OPERATIONS, TLS, TIMEOUT, WORKLOADS, STATE);

  StoreClients parse() {
    Optional<BuiltInClientDescription> driver = driver();
    Optional<ClientProgramDescription> program = driver.isPresent() ? Optional.empty() : program();
    ConnectionSettings connection = new ConnectionSettings(timeout(), tls());
    Optional<String> obstacle =
        driver.flatMap(it ->
            connection.tls().flatMap(tls -> it.protocol().tlsObstacle(it.address().text(), tls)));
    if (obstacle.isPresent()) {
      throw root.error(TLS, obstacle.get());
    }
    return new StoreClients(
        calls(),
        program,
        driver,
        connection,
        workloads(),
        context.requests().question(root, STATE, places.ofServer("key")));
  }

  private Map<String, RequestDescription> calls() {
    Map<String, RequestDescription> calls = new LinkedHashMap<>();
    addCalls(root, StoreOperations.TOP_LEVEL, calls);
    if (root.hasMapping(OPERATIONS)) {
      addCalls(root.part(OPERATIONS), root.part(OPERATIONS).keys(), calls);
    }
    return calls;
  }

  private void addCalls(
      YamlFields part, Collection<String> names, Map<String, RequestDescription> calls) {
    for (String name : names) {
      Optional<RequestDescription> call =
          context.requests().operation(part, name, places.ofServer());
      if (call.isPresent() && root.has(CLIENT)) {
        throw part.error(
            name, "and 'client' cannot be combined; the client carries out all operations");
      }
      if (call.isPresent() && calls.put(name, call.get()) != null) {
        throw part.error(name, "has a request at the top level, too; keep one");
      }
    }
  }

  /** Returns the client program; empty if the file has none. */
  private Optional<ClientProgramDescription> program() {
    Optional<String> command = root.text(CLIENT);
    Set<String> operations = operations();
    if (command.isEmpty()) {
      if (!operations.isEmpty()) {
        throw root.error(OPERATIONS, "needs 'client', the program that carries them out");
      }
      return Optional.empty();
    }
    if (operations.isEmpty() && !root.has(WORKLOADS)) {
      throw root.error(
          CLIENT,
          "needs 'operations', the operations that the program supports, such as [read, write]");
    }
    return Optional.of(
        new ClientProgramDescription(
            root.place(CLIENT),
            context.folder(),
            Placeholders.words(root, CLIENT, command.get(), places.ofCommand(false)),
            operations));
  }

  /** Returns the built-in client; empty if the file names no protocol. */
  private Optional<BuiltInClientDescription> driver() {
    if (!root.hasMapping(CLIENT)) {
      return Optional.empty();
    }
    YamlFields part = root.firstPart(CLIENT);
    List<String> known = new ArrayList<>(StoreProtocol.labels());
    known.addAll(List.of(USER, PASSWORD));
    part.requireKnownKeys(known);
    List<String> named = StoreProtocol.labels().stream().filter(label -> part.has(label)).toList();
    if (named.size() != 1) {
      throw root.error(
          CLIENT,
          "needs exactly one of these protocols: " + String.join(", ", StoreProtocol.labels()));
    }
    StoreProtocol protocol = StoreProtocol.named(named.getFirst()).orElseThrow();
    TextTemplate address =
        Placeholders.checked(
            part,
            protocol.label(),
            part.required(protocol.label(), protocol.example()),
            places.ofCommand(false));
    return Optional.of(
        new BuiltInClientDescription(
            root.place(CLIENT),
            protocol,
            address,
            Placeholders.withEnvironment(part, USER, part.text(USER).orElse("")),
            Placeholders.withEnvironment(part, PASSWORD, part.text(PASSWORD).orElse("")),
            operations()));
  }

  private Set<String> operations() {
    return root.hasMapping(OPERATIONS) ? Set.of() : new LinkedHashSet<>(root.texts(OPERATIONS));
  }

  private Optional<Duration> timeout() {
    if (!root.has(TIMEOUT)) {
      return Optional.empty();
    }
    Duration timeout = ServerDescriptionParser.duration(root, TIMEOUT, Duration.ZERO);
    if (timeout.toMillis() < 1 || timeout.toMinutes() >= 10) {
      throw root.error(TIMEOUT, "must be at least 1ms, and less than 10m");
    }
    return Optional.of(timeout);
  }

  private Optional<TlsSettings> tls() {
    if (!root.has(TLS)) {
      return Optional.empty();
    }
    YamlFields part = root.part(TLS);
    part.requireKnownKeys("ca", "cert", "key", "server-name");
    Optional<TlsSettings.Identity> client =
        !part.has("cert") && !part.has("key")
            ? Optional.empty()
            : Optional.of(new TlsSettings.Identity(file(part, "cert"), file(part, "key")));
    Path ca = file(part, "ca");
    Optional<String> serverName = part.text("server-name");
    try {
      return Optional.of(TlsSettings.read(ca, client, serverName));
    } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
      throw root.error(TLS, "cannot be used: " + e.getMessage());
    }
  }

  private Path file(YamlFields part, String key) {
    String name = part.required(key, "certs/" + key + ".pem");
    Path file = context.folder().resolve(Placeholders.withEnvironment(part, key, name));
    if (!Files.isRegularFile(file)) {
      throw part.error(key, "is '" + name + "', which cannot be read");
    }
    return file;
  }

  private List<Workload> workloads() {
    List<Workload> workloads = new ArrayList<>();
    for (YamlFields all : root.parts(WORKLOADS)) {
      for (String name : all.keys()) {
        if (!name.matches("[a-z][a-z0-9-]*")
            || StoreWorkloads.isInstalled(name)
            || StoreOperations.OBJECTS.contains(name)) {
          throw all.error(
              name,
              "is not a name of lowercase letters that Minos does not use itself; choose another"
                  + " one");
        }
        YamlFields part = all.part(name);
        part.requireKnownKeys(GENERATOR, MODEL, CHECKER);
        if (part.has(MODEL) == part.has(CHECKER)) {
          throw all.error(name, "needs either 'model' or 'checker'");
        }
        workloads.add(
            new ProgramWorkload(
                name,
                program(part, GENERATOR),
                part.has(MODEL)
                    ? new Linearizability(new ProgramModel(name, program(part, MODEL)))
                    : new ProgramChecker(name, program(part, CHECKER))));
      }
    }
    return workloads;
  }

  private UserProgram program(YamlFields part, String key) {
    List<String> words =
        Placeholders.words(part, key, part.required(key, "python3 " + key + ".py"), List.of())
            .stream()
            .map(word -> word.fill(Map.of()))
            .toList();
    return new UserProgram(
        part.place(key) + ": the " + key,
        StoreCommandFactory.of(words, context.folder(), Map.of()));
  }
}
