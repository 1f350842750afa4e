package minos.store.request;

import static minos.json.JsonTrees.JSON;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SequencedMap;
import minos.cluster.Client;
import minos.cluster.Client.Completion;
import minos.cluster.UnreadableAnswerException;
import minos.history.Op;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/**
 * The versions or ETags that reads have returned with their values. A write on the condition of
 * such a version is a compare-and-set from that value. Outdated versions are kept, since the store
 * must refuse them.
 */
public final class ValueVersions {
  /** The key in {@code read}, and the placeholder in {@code cas}. */
  public static final String KEY = "version";

  private static final int ENTRIES_MAX = 10_000;

  private record KeyAndValue(@Nullable Object key, @Nullable Object value) {}

  private final SequencedMap<KeyAndValue, String> versions = new LinkedHashMap<>();

  private boolean hasSeenSecondVersion;

  /** Whether each value has had only one version, so that another version means another value. */
  public synchronized boolean identifyValues() {
    return !hasSeenSecondVersion;
  }

  public synchronized Optional<String> find(@Nullable Object key, @Nullable Object value) {
    return Optional.ofNullable(versions.get(new KeyAndValue(key, value)));
  }

  /**
   * Remembers the version in the answer to a read. Returns its completion, or an error if a value
   * has none.
   */
  public Completion learn(
      String locator, Op read, RequestResult.Answer answer, Completion completion) {
    if (completion.type() != Op.Type.OK
        || completion.value() == null
        || completion.value() instanceof List
        || read.extra().containsKey(Client.BALLAST)) {
      return completion;
    }
    String version = locate(locator.replace("{key}", String.valueOf(read.key())), answer);
    if (version.isEmpty()) {
      return UnreadableAnswerException.markUnreadable(
          StoreOperations.errorCompletion(
              Op.Type.FAIL,
              read,
              "%s, which has no version at %s: correct 'version'".formatted(answer, locator),
              answer.node()));
    }
    remember(new KeyAndValue(read.key(), completion.value()), version);
    return completion;
  }

  private synchronized void remember(KeyAndValue found, String version) {
    String earlier = versions.putLast(found, version);
    hasSeenSecondVersion |= earlier != null && !earlier.equals(version);
    if (versions.size() > ENTRIES_MAX) {
      versions.pollFirstEntry();
    }
  }

  private static String locate(String locator, RequestResult.Answer answer) {
    try {
      return locator.startsWith("/")
          ? JSON.readTree(answer.text()).at(locator).asString("")
          : answer.headers().getOrDefault(locator.toLowerCase(Locale.ROOT), "");
    } catch (JacksonException e) {
      return "";
    }
  }
}
