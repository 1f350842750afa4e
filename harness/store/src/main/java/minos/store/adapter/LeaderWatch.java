package minos.store.adapter;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import minos.time.Polling;
import minos.time.Time;

/**
 * Knows at any time which servers claim to lead. Each server is asked again and again on a thread
 * of its own, so that neither a slow request nor a paused server keeps a fault from finding the
 * leader.
 */
final class LeaderWatch implements AutoCloseable {
  private static final long PAUSE_MIN_NANOS = 100_000_000;
  private static final long HURRIED_PAUSE_NANOS = 10_000_000;
  private static final long PAUSE_MAX_NANOS = 3_000_000_000L;

  /** A claim ends if its server takes longer to repeat it, and three times as long as before. */
  private static final long OVERDUE_NANOS = 1_000_000_000;

  private static final Duration FIRST_ANSWER_LIMIT = Duration.ofSeconds(5);

  private final List<Server> servers;
  private final Question question;
  private final Time time;
  private volatile boolean closed;
  private volatile long hurriesUntil;
  private volatile Consumer<String> onClaim = node -> {};
  private boolean hasBegun;

  /** Asks a server whether it leads; may block. */
  interface Question {
    /** The term that it leads, or 0 if it names none; empty if it does not lead. */
    OptionalLong term(String node);
  }

  /**
   * @param since when the server began to lead, which decides between equal terms
   */
  private record Claim(String node, long term, long since) {}

  LeaderWatch(List<String> nodes, Question question, Time time) {
    this.servers = nodes.stream().map(Server::new).toList();
    this.question = question;
    this.time = time;
  }

  /**
   * The servers that claim to lead, the one with the highest term first: that of a deposed leader
   * is lower. Only the first call waits for answers.
   */
  List<String> leaders() {
    begin();
    return claims()
        .sorted(Comparator.comparingLong(Claim::term).thenComparingLong(Claim::since).reversed())
        .map(Claim::node)
        .toList();
  }

  private Stream<Claim> claims() {
    return servers.stream().flatMap(server -> server.claim().stream());
  }

  private synchronized void begin() {
    if (!hasBegun) {
      hasBegun = true;
      servers.forEach(server -> Thread.ofVirtual().start(server::watch));
      boolean unused =
          Polling.until(FIRST_ANSWER_LIMIT, () -> servers.stream().allMatch(Server::hasAnswered));
    }
  }

  /** Sets who hears of each server that begins or ends to lead, on any thread. */
  void onClaim(Consumer<String> listener) {
    onClaim = listener;
  }

  /** Asks a server without waiting for its turn. */
  void askNow(String node) {
    servers.stream()
        .filter(server -> server.node.equals(node))
        .forEach(server -> server.turn.release());
  }

  /** Asks the servers that do not lead more often, for the next moment. */
  void hurry() {
    hurriesUntil = time.nanos() + PAUSE_MIN_NANOS;
  }

  @Override
  public void close() {
    closed = true;
    servers.forEach(server -> server.turn.release());
  }

  private final class Server {
    private final String node;
    private final Semaphore turn = new Semaphore(0);
    private Optional<Claim> claim = Optional.empty();
    private OptionalLong askedAt = OptionalLong.empty();
    private long answerNanos = -1;

    Server(String node) {
      this.node = node;
    }

    void watch() {
      try {
        while (!closed) {
          boolean led = claim().isPresent();
          asked();
          OptionalLong term = question.term(node);
          answered(term);
          if (led != term.isPresent()) {
            onClaim.accept(node);
          }
          boolean unused = turn.tryAcquire(pauseNanos(), TimeUnit.NANOSECONDS);
          turn.drainPermits();
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }

    /**
     * Slow questions cost the machine much, so followers get fewer of them while a server leads.
     */
    private long pauseNanos() {
      if (time.nanos() < hurriesUntil && claim().isEmpty()) {
        return Math.clamp(2 * answerNanos(), HURRIED_PAUSE_NANOS, PAUSE_MAX_NANOS);
      }
      boolean matters = claim().isPresent() || claims().findAny().isEmpty();
      return Math.clamp(answerNanos() * (matters ? 1 : 5), PAUSE_MIN_NANOS, PAUSE_MAX_NANOS);
    }

    private synchronized void asked() {
      askedAt = OptionalLong.of(time.nanos());
    }

    private synchronized void answered(OptionalLong term) {
      long now = time.nanos();
      long took = now - askedAt.orElse(now);
      // An answer that a fault has held up says nothing about what questions cost.
      answerNanos = answerNanos < 0 ? took : Math.min(took, 2 * answerNanos);
      askedAt = OptionalLong.empty();
      long since = claim.map(Claim::since).orElse(now);
      claim =
          term.isPresent()
              ? Optional.of(new Claim(node, term.getAsLong(), since))
              : Optional.empty();
    }

    synchronized Optional<Claim> claim() {
      boolean isOverdue =
          askedAt.isPresent()
              && time.nanos() - askedAt.getAsLong() > Math.max(OVERDUE_NANOS, 3 * answerNanos);
      return isOverdue ? Optional.empty() : claim;
    }

    private synchronized long answerNanos() {
      return answerNanos;
    }

    boolean hasAnswered() {
      return answerNanos() >= 0;
    }
  }
}
