import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Status;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The outcome of a request to {@link JraftServer}. */
final class JraftReply implements Closure {
  private final CompletableFuture<Boolean> outcome = new CompletableFuture<>();

  @Override
  public void run(Status status) {
    if (status.isOk()) {
      complete(true);
    } else {
      // Not "false": the next leader may still commit the entry.
      outcome.completeExceptionally(new IllegalStateException(status.toString()));
    }
  }

  void complete(boolean tookEffect) {
    outcome.complete(tookEffect);
  }

  /** Returns whether the request took effect, and throws if that is unknown. */
  boolean await() throws Exception {
    return outcome.get(3, TimeUnit.SECONDS);
  }
}
