package minos.docker.image;

import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.model.PullResponseItem;
import com.github.dockerjava.api.model.ResponseItem.ProgressDetail;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import minos.cluster.ClusterFailed;
import minos.cluster.StartProgress;
import minos.docker.Engine;
import minos.docker.Images;

/**
 * Pulls images from a registry. Detects an unreachable registry within seconds; the engine may take
 * minutes.
 */
public final class ImagePuller {
  private static final Duration REGISTRY_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration PULL_TIMEOUT = Duration.ofMinutes(15);
  private static final double MEGABYTE = 1e6;

  private ImagePuller() {}

  /**
   * Why the engine cannot pull an image; empty if it can. Starts a pull and cancels it once the
   * registry responds.
   */
  public static Optional<String> whyCannotPull(Engine engine, String image) {
    PullCallback silentCallback = new PullCallback(/* step= */ "", StartProgress.NONE);
    return pull(engine, image, silentCallback, /* timeLimit= */ Duration.ZERO);
  }

  /**
   * Pulls an image unless the engine has it.
   *
   * @throws ClusterFailed with the reason, within seconds if no registry responds
   */
  public static void pullIfMissing(Engine engine, String image, StartProgress progress)
      throws ClusterFailed {
    if (Images.id(engine, image).isPresent()) {
      return;
    }
    String step = "pulling " + image;
    progress.at(step, /* progress= */ "");
    Optional<String> error = pull(engine, image, new PullCallback(step, progress), PULL_TIMEOUT);
    if (Images.id(engine, image).isEmpty()) {
      throw new ClusterFailed(
          "cannot pull image %s: %s"
              .formatted(
                  image, error.orElse("not finished after " + PULL_TIMEOUT.toMinutes() + " min")));
    }
  }

  /**
   * Pulls an image; the time limit starts at the registry's first response. Returns the error, if
   * any.
   */
  private static Optional<String> pull(
      Engine engine, String image, PullCallback callback, Duration timeLimit) {
    try (callback) {
      engine.client().pullImageCmd(image).exec(callback);
      if (!callback.firstResponse.await(REGISTRY_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        return Optional.of("no registry responds within " + REGISTRY_TIMEOUT.toSeconds() + " s");
      }
      // Throws the engine's error, even if it arrived before the wait.
      boolean ignored = callback.awaitCompletion(timeLimit.toMillis(), TimeUnit.MILLISECONDS);
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.of("interrupted");
    } catch (IOException | RuntimeException e) {
      return Optional.of(Engine.reason(e));
    }
  }

  /** Tracks the progress of a pull; layers are downloaded concurrently. */
  private static final class PullCallback extends ResultCallback.Adapter<PullResponseItem> {
    private final CountDownLatch firstResponse = new CountDownLatch(1);
    private final Map<String, ProgressDetail> layers = new ConcurrentHashMap<>();
    private final String step;
    private final StartProgress progress;

    PullCallback(String step, StartProgress progress) {
      this.step = step;
      this.progress = progress;
    }

    @Override
    public void onNext(PullResponseItem item) {
      firstResponse.countDown();
      ProgressDetail detail = item.getProgressDetail();
      if ("Downloading".equals(item.getStatus()) && detail != null && detail.getTotal() != null) {
        layers.put(String.valueOf(item.getId()), detail);
        progress.at(step, formatProgress());
      }
    }

    private String formatProgress() {
      long done = 0;
      long total = 0;
      for (ProgressDetail layer : layers.values()) {
        done += layer.getCurrent() == null ? 0 : layer.getCurrent();
        total += layer.getTotal() == null ? 0 : layer.getTotal();
      }
      return "%.0f of %.0f MB".formatted(done / MEGABYTE, total / MEGABYTE);
    }

    @Override
    public void onError(Throwable failure) {
      super.onError(failure);
      firstResponse.countDown();
    }

    @Override
    public void onComplete() {
      super.onComplete();
      firstResponse.countDown();
    }
  }
}
