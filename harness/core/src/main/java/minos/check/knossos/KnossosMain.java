package minos.check.knossos;

import clojure.java.api.Clojure;
import clojure.lang.IFn;
import clojure.lang.Var;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import minos.model.Models;
import minos.model.NilReads;
import org.jspecify.annotations.Nullable;

/**
 * The main class of the JVM that runs Knossos: reads one request per line, and answers each with
 * one line. A request is {@code {:model [name argument...], :history [op...], :time-limit ms}},
 * with {@code :minos [name initial nil-reads]} instead of {@code :model} for a {@link
 * KnossosModelAdapter}. An answer is {@code valid}, {@code invalid OP} or {@code unknown WHY}. At
 * startup, this JVM prints {@code ready} or {@code missing WHY}.
 */
final class KnossosMain {
  private static final String MODEL_NAMESPACE = "knossos.model";
  private static final String SEARCH_NAMESPACE = "knossos.competition";

  /**
   * The maximum number of model states that Knossos memoizes; more would take longer than the
   * search.
   */
  private static final long MEMO_STATES_MAX = 128;

  private KnossosMain() {}

  public static void main(String[] arguments) throws InterruptedException {
    PrintStream answers = System.out;
    // Redirect Knossos's logging, since stdout carries the answers.
    System.setOut(System.err);
    try {
      require("clojure.edn");
      require(MODEL_NAMESPACE);
      require(SEARCH_NAMESPACE);
    } catch (Exception | LinkageError e) { // Clojure throws checked exceptions, too
      sendLine(answers, "missing " + rootCause(e));
      return;
    }
    disableSlowAnalysis();
    BlockingQueue<String> requests = new LinkedBlockingQueue<>();
    Thread.ofPlatform().daemon().start(() -> readRequests(requests));
    sendLine(answers, "ready");
    while (true) {
      sendLine(answers, handleRequest(requests.take()));
    }
  }

  /**
   * Clojure reports a missing library as a syntax error in the code that requires it; only the root
   * cause names the library.
   */
  private static Throwable rootCause(Throwable error) {
    Throwable cause = error.getCause();
    return cause == null ? error : rootCause(cause);
  }

  /** Queues requests from stdin. Halts this JVM on EOF, which means that Minos has exited. */
  private static void readRequests(BlockingQueue<String> requests) {
    try {
      new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
          .lines()
          .forEach(requests::add);
    } finally {
      Runtime.getRuntime().halt(0);
    }
  }

  /**
   * Stops Knossos from listing every path to a violation, which can take longer than the search
   * itself.
   */
  private static void disableSlowAnalysis() {
    Object noPaths = Clojure.var("clojure.core", "constantly").invoke(Clojure.read("#{}"));
    ((Var) Clojure.var("knossos.analysis", "final-paths-for-config")).bindRoot(noPaths);
    ((Var) Clojure.var("knossos.model.memo", "max-state-space")).bindRoot(MEMO_STATES_MAX);
  }

  private static void require(String namespace) {
    Clojure.var("clojure.core", "require").invoke(Clojure.read(namespace));
  }

  private static void sendLine(PrintStream answers, String answer) {
    answers.println(answer.replace('\n', ' '));
    answers.flush();
  }

  private static String handleRequest(String line) {
    try {
      Map<?, ?> request =
          (Map<?, ?>)
              Objects.requireNonNull(Clojure.var("clojure.edn", "read-string").invoke(line));
      Object model =
          getByKeyword(request, "minos") instanceof List<?> minosSpec
              ? minosModel(minosSpec)
              : knossosModel((List<?>) Objects.requireNonNull(getByKeyword(request, "model")));
      Object options = Clojure.read("{:time-limit " + getByKeyword(request, "time-limit") + "}");
      IFn analysis = Clojure.var(SEARCH_NAMESPACE, "analysis");
      Map<?, ?> result =
          (Map<?, ?>)
              Objects.requireNonNull(
                  analysis.invoke(model, getByKeyword(request, "history"), options));
      Object valid = getByKeyword(result, "valid?");
      if (Boolean.TRUE.equals(valid)) {
        return "valid";
      }
      return Boolean.FALSE.equals(valid)
          ? "invalid " + toEdn(getByKeyword(result, "op"))
          : "unknown " + toEdn(getByKeyword(result, "cause"));
    } catch (Exception | StackOverflowError | AssertionError e) {
      return "unknown it failed: " + e;
    }
  }

  private static Object knossosModel(List<?> modelSpec) {
    IFn constructor = Clojure.var(MODEL_NAMESPACE, String.valueOf(modelSpec.getFirst()));
    return modelSpec.size() == 1 ? constructor.invoke() : constructor.invoke(modelSpec.get(1));
  }

  /** Creates a Minos model from its name, its initial value, and its interpretation of nil. */
  private static Object minosModel(List<?> modelSpec) {
    NilReads nilReads = NilReads.valueOf(String.valueOf(modelSpec.get(2)));
    String name = String.valueOf(modelSpec.getFirst());
    Object initial = KnossosModelAdapter.toJava(modelSpec.get(1));
    return Models.named(name, initial, nilReads).map(KnossosModelAdapter::proxyFor).orElseThrow();
  }

  private static @Nullable Object getByKeyword(Map<?, ?> map, String key) {
    return map.get(Clojure.read(":" + key));
  }

  private static String toEdn(@Nullable Object value) {
    return String.valueOf(Clojure.var("clojure.core", "pr-str").invoke(value));
  }
}
