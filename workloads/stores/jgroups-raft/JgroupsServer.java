import java.io.ByteArrayInputStream;
import java.util.logging.LogManager;
import org.jgroups.JChannel;
import org.jgroups.protocols.raft.RAFT;

/**
 * JgroupsServer ID ADDRESS HTTP-PORT PORT LINK-PORT FOLDER ID=HOST:PORT,...: performs /read/KEY,
 * /log-read/KEY and /write/KEY/VALUE on a replicated map, and /state, /snapshot, /add/ID,
 * /remove/ID and /members.
 */
public final class JgroupsServer {
  private static final String STACK =
      """
      <config xmlns="urn:org:jgroups">
        <TCP bind_addr="%s" bind_port="%s" port_range="0" external_addr="%s" external_port="%s"
            diag.enabled="false"/>
        <TCPPING initial_hosts="%s" port_range="0"/>
        <MERGE3 min_interval="1000" max_interval="3000"/>
        <FD_ALL3 timeout="3000" interval="500"/>
        <VERIFY_SUSPECT timeout="500"/>
        <pbcast.NAKACK2 use_mcast_xmit="false"/>
        <UNICAST3/>
        <pbcast.STABLE/>
        <raft.NO_DUPES/>
        <pbcast.GMS print_local_addr="true" join_timeout="5000"/>
        <FRAG2/>
        <raft.ELECTION vote_timeout="2000"/>
        <raft.RAFT members="%s" raft_id="%s" log_dir="%s" max_log_size="16000"
            log_class="org.jgroups.protocols.raft.FileBasedLog" resend_interval="${resend}"/>
        <raft.REDIRECT/>
      </config>
      """;

  public static void main(String[] args) {
    try {
      start(args);
    } catch (Throwable e) {
      LogManager.getLogManager().reset(); // a later warning would look like the cause
      e.printStackTrace();
      Runtime.getRuntime().halt(1); // its threads would keep the process alive
    }
  }

  private static void start(String[] args) throws Exception {
    String hosts = args[6].replaceAll("[^,=]+=([^,:]+):(\\d+)", "$1[$2]");
    String ids = args[6].replaceAll("=[^,]+", "");
    String stack =
        STACK.formatted(args[1], args[3], args[1], args[4], hosts, ids, args[0], args[5]);
    JChannel channel = new JChannel(new ByteArrayInputStream(stack.getBytes())).name(args[0]);
    JgroupsStateMachine map = new JgroupsStateMachine(channel);
    map.raftId(args[0]).timeout(2000);
    RAFT raft = channel.getProtocolStack().findProtocol(RAFT.class);
    raft.logUseFsync(true);
    channel.connect("minos");
    StoreHttpServer.start(
        args[1],
        args[2],
        request ->
            switch (request[0]) {
              case "read" -> map.get(request[1]);
              case "log-read" -> map.getThroughLog(request[1]);
              case "state" -> map.digest();
              case "write" -> map.put(request[1], request[2]);
              case "snapshot" -> {
                raft.snapshot();
                yield "saved";
              }
              case "add" -> raft.addServer(request[1]).get();
              case "remove" -> raft.removeServer(request[1]).get();
              case "members" -> raft.isLeader() ? raft.members() : null;
              default -> raft.leader() + (raft.isLeader() ? " is this server" : "");
            });
  }
}
