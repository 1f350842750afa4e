import java.util.concurrent.TimeUnit;
import org.jgroups.JChannel;
import org.jgroups.raft.blocks.ReplicatedStateMachine;
import org.jgroups.util.ByteArrayDataOutputStream;
import org.jgroups.util.Util;

/** The replicated map of {@link JgroupsServer}. */
final class JgroupsStateMachine extends ReplicatedStateMachine<String, String> {
  /** The superclass has this command only from 1.0.11 on. */
  private static final byte GET_COMMAND = 3;

  JgroupsStateMachine(JChannel channel) {
    super(channel);
  }

  /** Submits the command of {@code get} like a write, so that a majority has to commit it. */
  String getThroughLog(String key) throws Exception {
    ByteArrayDataOutputStream command = new ByteArrayDataOutputStream(64);
    command.writeByte(GET_COMMAND);
    Util.objectToStream(key, command);
    byte[] value =
        raft.set(command.buffer(), 0, command.position(), repl_timeout, TimeUnit.MILLISECONDS);
    return value == null ? null : Util.objectFromByteBuffer(value);
  }

  String digest() {
    synchronized (map) {
      return MapDigest.of(map);
    }
  }
}
