package minos.store.driver;

import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import minos.store.http.TlsSettings;
import minos.time.Time;

/** The protocols for which Minos has a built-in client. */
public enum StoreProtocol {
  REDIS("\"{address}:{client}\"", Operations.REDIS_AND_SQL + ", queue enqueue, queue dequeue"),
  JDBC(
      "jdbc:postgresql://{address}:{client}/postgres",
      Operations.REDIS_AND_SQL + ", rows read, rows insert"),
  ETCD(
      "http://{address}:{client}",
      Operations.COMMON
          + ", watched write, watched watch, revisions txn, revisions range, revisions compact,"
          + " revisions watch, revisions watch-all");

  /** Comma-separated lists of operations, each given as object kind and operation name. */
  private static final class Operations {
    static final String COMMON =
        "register read, register write, register cas, register delete, set add, set read";
    static final String REDIS_AND_SQL =
        COMMON
            + ", counter add, counter read, list append, list read, list txn, register txn, bank"
            + " transfer, bank read, monotonic inc, monotonic read, id generate, log send, log"
            + " poll";
  }

  private final String exampleAddress;
  private final String operations;

  /**
   * Defines a protocol.
   *
   * @param exampleAddress an example of a server address in a store description
   */
  StoreProtocol(String exampleAddress, String operations) {
    this.exampleAddress = exampleAddress;
    this.operations = operations;
  }

  public String exampleAddress() {
    return exampleAddress;
  }

  public boolean supports(String objectKind, String operationName) {
    return List.of(operations.split(", ", -1)).contains(objectKind + " " + operationName);
  }

  /** Why the client cannot use these TLS settings, as a sentence fragment; empty if it can. */
  public Optional<String> tlsProblem(String address, TlsSettings tls) {
    return switch (this) {
      case REDIS -> Optional.empty();
      case ETCD ->
          address.startsWith("https")
              ? Optional.empty()
              : Optional.of("needs an address that begins with https in 'client'");
      case JDBC -> {
        boolean hasOnlyCa = !tls.hasClientCertificate() && tls.serverName().isEmpty();
        boolean isKnownDriver = !SqlConnection.tlsProperties(address, tls).isEmpty();
        if (isKnownDriver && hasOnlyCa) {
          yield Optional.empty();
        }
        yield Optional.of(
            "can give only 'ca' to the JDBC drivers of PostgreSQL and MariaDB; put anything"
                + " else into the URL");
      }
    };
  }

  /** Whether the client pipelines requests on one connection. */
  public boolean pipelinesRequests() {
    return this == REDIS;
  }

  /** The name in store descriptions. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  public static List<String> labels() {
    return Arrays.stream(values()).map(StoreProtocol::label).toList();
  }

  public static Optional<StoreProtocol> named(String label) {
    return Arrays.stream(values()).filter(it -> it.label().equals(label)).findFirst();
  }

  /**
   * Why the client cannot connect to an address, in one line; empty if it can. Sends nothing.
   *
   * @param address as in {@link DriverSettings.Server}
   */
  public Optional<String> addressProblem(String address) {
    try {
      // parseAddress and getDriver are called only because they throw for an unusable address.
      switch (this) {
        case REDIS -> {
          var ignored = RedisConnection.parseAddress(address);
        }
        case JDBC -> {
          var ignored = DriverManager.getDriver(address);
        }
        case ETCD -> {
          if (!address.matches("https?://[^/]+")) {
            return Optional.of("'" + address + "' is not an address such as http://127.0.0.1:2379");
          }
        }
      }
      return Optional.empty();
    } catch (SQLException e) {
      return Optional.of(
          "no JDBC driver for '%s'; add its jar to the environment variable MINOS_CP"
              .formatted(address));
    } catch (IllegalArgumentException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  /** Creates a driver, which connects lazily. */
  public StoreDriver driver(DriverSettings settings, Time time) {
    return switch (this) {
      case REDIS ->
          StoreDriver.blocking(settings, server -> RedisConnection.open(server, settings), time);
      case JDBC -> {
        SqlTables tables = new SqlTables(settings.prefix());
        yield StoreDriver.blocking(
            settings, server -> SqlConnection.open(server, settings, tables), time);
      }
      case ETCD -> {
        EtcdGateway gateway = new EtcdGateway(settings);
        EtcdRevisions revisions = new EtcdRevisions(gateway);
        yield new StoreDriver(
            settings.servers(),
            process -> new EtcdClient(gateway, revisions, settings.servers(), process, time),
            gateway::deleteKeysWithPrefix,
            /* onClose= */ () -> {
              revisions.close();
              gateway.close();
            });
      }
    };
  }
}
