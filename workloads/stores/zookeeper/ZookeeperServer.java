import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.apache.zookeeper.client.FourLetterWordMain;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;

/**
 * ZookeeperServer ADDRESS HTTP-PORT PORT FOLDER: a server with the settings in FOLDER/zoo.cfg, and
 * clients of it that perform /read/KEY, /sync-read/KEY, /log-read/KEY, /write/KEY/VALUE,
 * /cas/KEY/OLD/NEW, /add/MEMBER, /remove/ID and /status. The key "config" has the members.
 */
public final class ZookeeperServer {
  private static final int ANY_VERSION = -1;

  /** One for each kind of request, since reads wait for earlier writes of the same session. */
  private static final Map<String, ZooKeeperAdmin> SESSIONS = new ConcurrentHashMap<>();

  public static void main(String[] args) {
    try {
      start(args);
    } catch (Throwable e) {
      e.printStackTrace();
      Runtime.getRuntime().halt(1); // its threads would keep the process alive
    }
  }

  private static void start(String[] args) throws Exception {
    String server = args[0] + ":" + args[2];
    StoreHttpServer.start(
        args[0],
        args[1],
        request ->
            request[0].equals("status")
                ? FourLetterWordMain.send4LetterWord(args[0], Integer.parseInt(args[2]), "srvr")
                : perform(session(request[0], server), request));
    QuorumPeerMain.main(new String[] {args[3] + "/zoo.cfg"});
  }

  /** A session that expired, as after a pause of the server, never works again. */
  private static ZooKeeperAdmin session(String kind, String server) {
    return SESSIONS.compute(
        kind,
        (same, session) -> {
          try {
            boolean works = session != null && session.getState().isAlive();
            return works ? session : new ZooKeeperAdmin(server, 10000, event -> {});
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }

  /** A register is a node. */
  private static Object perform(ZooKeeperAdmin zookeeper, String[] request) throws Exception {
    String node = request[1].equals("config") ? ZooDefs.CONFIG_NODE : "/" + request[1];
    try {
      switch (request[0]) {
        case "sync-read" -> {
          CompletableFuture<Integer> synced = new CompletableFuture<>();
          zookeeper.sync("/", (code, path, context) -> synced.complete(code), null);
          if (synced.get(1500, TimeUnit.MILLISECONDS) != 0) {
            throw new IllegalStateException("sync failed");
          }
          return new String(zookeeper.getData(node, false, null));
        }
        case "log-read" -> {
          // It changes nothing, but a quorum has to commit it, and this server to apply it.
          zookeeper.multi(List.of(Op.check("/", ANY_VERSION)));
          return new String(zookeeper.getData(node, false, null));
        }
        case "read" -> {
          return new String(zookeeper.getData(node, false, null));
        }
        case "write" -> {
          return zookeeper.setData(node, request[2].getBytes(), ANY_VERSION);
        }
        case "add" -> {
          return new String(zookeeper.reconfigure(request[1], null, null, ANY_VERSION, null));
        }
        case "remove" -> {
          String number = request[1].substring(1);
          return new String(zookeeper.reconfigure(null, number, null, ANY_VERSION, null));
        }
        default -> {
          Stat stat = new Stat();
          boolean same = new String(zookeeper.getData(node, false, stat)).equals(request[2]);
          return same && zookeeper.setData(node, request[3].getBytes(), stat.getVersion()) != null;
        }
      }
    } catch (KeeperException.NoNodeException e) {
      return request[0].equals("write")
          ? zookeeper.create(
              node, request[2].getBytes(), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT)
          : null;
    } catch (KeeperException.BadVersionException e) {
      return false;
    }
  }
}
