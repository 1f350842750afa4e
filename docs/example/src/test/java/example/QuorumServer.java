package example;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import minos.disk.Disk;
import minos.sim.SimProgram;
import minos.sim.SimProgramEnvironment;
import minos.sim.SimRequest;

/**
 * Registers without a leader (Attiya, Bar-Noy and Dolev): each operation finds the newest version
 * at a majority, and then stores a version at a majority. Without the fsync, the test fails.
 */
final class QuorumServer implements SimProgram {
  record Version(long number, long value) {}

  /** Asks a node to store a version, unless it has a newer one, and to answer with its newest. */
  record Offer(long round, long key, Version version) {}

  record Answer(long round, Version newest) {}

  private record Round(Map<String, Version> answers, Consumer<Version> then) {}

  private static final Version NONE = new Version(0, 0);
  private static final Comparator<Version> AGE =
      Comparator.comparingLong(Version::number).thenComparingLong(Version::value);

  private final SimProgramEnvironment host;
  private final Disk.File file;
  private final Map<Long, Round> rounds = new HashMap<>();

  QuorumServer(SimProgramEnvironment host) throws IOException {
    this.host = host;
    this.file = host.disk().open("registers");
    host.disk().fsyncFolder();
  }

  @Override
  public void request(SimRequest request) {
    long key = Long.parseLong(request.key());
    offer(
        key,
        NONE,
        newest -> {
          if (request.value() instanceof Long value) {
            offer(key, new Version(newest.number() + 1, value), stored -> request.ok());
          } else {
            offer(key, newest, stored -> request.ok(newest.equals(NONE) ? null : newest.value()));
          }
        });
  }

  private void offer(long key, Version version, Consumer<Version> then) {
    long round = host.random().nextLong();
    rounds.put(round, new Round(new HashMap<>(), then));
    host.nodes().forEach(node -> host.send(node, new Offer(round, key, version)));
  }

  @Override
  public void receive(String from, Object message) {
    if (message instanceof Offer offer) {
      host.send(from, new Answer(offer.round(), store(offer.key(), offer.version())));
    } else if (message instanceof Answer answer && rounds.containsKey(answer.round())) {
      Map<String, Version> answers = rounds.get(answer.round()).answers();
      answers.put(from, answer.newest());
      if (2 * answers.size() > host.nodes().size()) {
        rounds.remove(answer.round()).then().accept(Collections.max(answers.values(), AGE));
      }
    }
  }

  /** Each key has 16 bytes of the file. */
  private Version store(long key, Version offered) {
    try {
      long at = 16 * key;
      ByteBuffer old = ByteBuffer.wrap(at < file.size() ? file.read(at, 16) : new byte[16]);
      Version stored = new Version(old.getLong(), old.getLong());
      Version newest = AGE.compare(offered, stored) > 0 ? offered : stored;
      if (!offered.equals(NONE)) {
        file.write(
            at, ByteBuffer.allocate(16).putLong(newest.number()).putLong(newest.value()).flip());
        file.fsync();
      }
      return newest;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
