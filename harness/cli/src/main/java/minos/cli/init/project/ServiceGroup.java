package minos.cli.init.project;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.store.compose.ComposeFile;
import minos.store.compose.ComposeService;

/**
 * A group of compose services that probably share a role.
 *
 * @param name the role's name
 * @param kind guessed from service and image names
 */
record ServiceGroup(String name, List<ComposeService> services, Kind kind) {
  /**
   * Name parts that only distinguish replicas, as in {@code redis-master} and {@code
   * redis-replica-2}.
   */
  private static final Pattern REPLICA_WORD =
      Pattern.compile(
          "(^|[-_.])(master|primary|leader|seed|first|slave|replica|secondary|follower|standby|arbiter|node|one|two|three)s?(?=$|[-_.])");

  // These patterns guess the kind of a service from its name or its image.
  private static final Pattern JOB_NAME =
      Pattern.compile(".*(init|setup|bootstrap|migrat|create|provision|configur).*");
  private static final Pattern HELPER_NAME =
      Pattern.compile(
          ".*(grafana|prometheus|pushgateway|exporter|admin|express|dashboard|console|manager|insight|commander|monitor|vision|proxy|nginx|traefik|balancer|bouncer|client|bench|registry|connect|ksql|spark|\\b(ui|gui|web|cli|lb|app)\\b).*");
  private static final Pattern COORDINATOR_NAME =
      Pattern.compile(
          ".*(zoo|keeper|etcd|consul|sentinel|controller|meta|cfg|config|coordinator|\\b(pd|zk|zero|yb)\\b(?!-tserver)).*");
  private static final Pattern GATEWAY_NAME =
      Pattern.compile("(mongos|tidb|vtgate|.*router|.*gateway)");

  /** Default client ports, by a word in the name of the service or image; the first match wins. */
  private static final List<String> DEFAULT_PORTS =
      List.of(
          "sentinel 26379",
          "tserver 5433",
          "zookeeper 2181",
          "etcd 2379",
          "redis 6379",
          "valkey 6379",
          "postgres 5432",
          "patroni 5432",
          "spilo 5432",
          "mysql 3306",
          "mariadb 3306",
          "tidb 4000",
          "mongo 27017",
          "kafka 9092",
          "cockroach 26257",
          "scylla 9042",
          "cassandra 9042",
          "rabbit 5672",
          "nats 4222",
          "consul 8500",
          "elasticsearch 9200",
          "clickhouse 8123");

  /** The kinds of roles, most likely client-facing first. */
  enum Kind {
    GATEWAY,
    SERVER,
    COORDINATOR,
    /** A tool beside the store, such as a dashboard. */
    HELPER,
    /** Runs once, for example to set up the cluster. */
    JOB
  }

  /** Groups the services that have the same image and name stem. Each job is a group of its own. */
  static List<ServiceGroup> of(ComposeFile file) {
    Map<List<Object>, List<ComposeService>> groups =
        file.startedServices(/* extraProfiles= */ List.of()).stream()
            .collect(
                Collectors.groupingBy(
                    service ->
                        List.of(
                            imageName(service),
                            isJob(file, service) ? service.name() : stem(service.name())),
                    LinkedHashMap::new,
                    Collectors.toList()));
    boolean hasReplicatedGroup =
        groups.values().stream().anyMatch(group -> ComposeFile.containerCount(group) > 1);
    // Reserved, since placeholders such as {env.HOME} begin with these names.
    Set<String> usedNames = new HashSet<>(List.of("env", "var"));
    List<ServiceGroup> all = new ArrayList<>();
    for (List<ComposeService> group : groups.values()) {
      String firstName = group.getFirst().name();
      String stem = stem(firstName).isEmpty() ? "node" : stem(firstName);
      boolean isNameOfOtherService =
          file.serviceNames().contains(stem)
              && group.stream().noneMatch(it -> it.name().equals(stem));
      boolean isTaken = usedNames.contains(stem) || isNameOfOtherService;
      String name = group.size() == 1 || isTaken ? firstName : stem;
      usedNames.add(name);
      all.add(new ServiceGroup(name, group, kind(file, group, hasReplicatedGroup)));
    }
    return all;
  }

  /** The name without its number and replica words: {@code redis} for {@code redis-replica-2}. */
  private static String stem(String name) {
    String numberSuffix = "([-_.]?\\d+[a-z]?|[-_.][a-e])$"; // such as "2", "-1a" or "_b"
    String unnumbered = name.toLowerCase(Locale.ROOT).replaceFirst(numberSuffix, "");
    return REPLICA_WORD.matcher(unnumbered).replaceAll("").replaceFirst("^[-_.]+", "");
  }

  /** The image without its registry and tag: {@code etcd} for {@code quay.io/coreos/etcd:v3.5}. */
  private static String imageName(ComposeService service) {
    return service.image().name().orElse("").replaceFirst(".*/", "").replaceFirst("[:@].*", "");
  }

  private static boolean isJob(ComposeFile file, ComposeService service) {
    return file.isAwaitedJob(service.name())
        || (JOB_NAME.matcher(service.name()).matches() && service.network().ports().isEmpty());
  }

  private static Kind kind(
      ComposeFile file, List<ComposeService> group, boolean hasReplicatedGroup) {
    ComposeService first = group.getFirst();
    String stem = stem(first.name());
    String nameAndImage = (stem + " " + imageName(first)).replace('_', ' ');
    if (isJob(file, first)) {
      return Kind.JOB;
    }
    if (HELPER_NAME.matcher(nameAndImage).matches()) {
      return Kind.HELPER;
    }
    if (GATEWAY_NAME.matcher(stem).matches()) {
      return Kind.GATEWAY;
    }
    if (COORDINATOR_NAME.matcher(nameAndImage).matches()) {
      return Kind.COORDINATOR;
    }
    boolean isLoneContainerBesideCluster =
        hasReplicatedGroup && ComposeFile.containerCount(group) <= 1;
    return isLoneContainerBesideCluster && defaultPort(first).isEmpty() ? Kind.HELPER : Kind.SERVER;
  }

  boolean isFaultTarget() {
    return kind != Kind.HELPER && kind != Kind.JOB;
  }

  int containerCount() {
    return ComposeFile.containerCount(services);
  }

  /**
   * Guesses the client port. Uses the store's default port, unless the service declares only other
   * ports; then uses the first of those.
   */
  Optional<String> clientPort() {
    Optional<String> defaultPort = defaultPort(services.getFirst());
    return defaultPort
        .filter(port -> declaredPorts().isEmpty() || declaredPorts().contains(port))
        .or(() -> declaredPorts().stream().findFirst());
  }

  List<String> declaredPorts() {
    return services.getFirst().network().ports().stream().map(String::valueOf).toList();
  }

  private static Optional<String> defaultPort(ComposeService service) {
    return Stream.of(service.name(), imageName(service))
        .flatMap(name ->
            DEFAULT_PORTS.stream()
                .map(wordAndPort -> wordAndPort.split(" ", 2))
                .filter(wordAndPort -> name.contains(wordAndPort[0]))
                .map(wordAndPort -> wordAndPort[1]))
        .findFirst();
  }
}
