package minos.library;

import minos.model.Call;
import org.jspecify.annotations.Nullable;

/**
 * A call with its start and end time, in nanoseconds on a shared clock. Values may be JSON types
 * (null, booleans, numbers, strings, lists, maps), records, enums, sets and byte arrays. Models
 * receive integers as {@code Long}. Omit calls that definitely had no effect.
 *
 * @param key identifies the object, or null if there is only one; objects are checked separately
 * @param end the return time; pass {@code start} or less if the outcome is unknown
 */
public record TimedCall(int client, @Nullable Object key, Call call, long start, long end) {
  public TimedCall {
    if (client < 0) {
      throw new IllegalArgumentException("client must not be negative: " + client);
    }
    if (!call.known() && end > start) {
      throw new IllegalArgumentException(
          call.f()
              + " has an unknown outcome and an end, but Minos lets such a call take effect at any"
              + " later time; use TimedCall.unknown, or TimedCall.ok if it took effect by its end");
    }
  }

  /** A call that returned a result. */
  public static TimedCall ok(
      int client,
      String f,
      @Nullable Object argument,
      @Nullable Object result,
      long start,
      long end) {
    return new TimedCall(
        client, /* key= */ null, new Call(f, argument, /* known= */ true, result), start, end);
  }

  /**
   * A call without an answer, as after a timeout: it may take effect at any later time, or never.
   */
  public static TimedCall unknown(int client, String f, @Nullable Object argument, long start) {
    return new TimedCall(
        client,
        /* key= */ null,
        new Call(f, argument, /* known= */ false, /* result= */ null),
        start,
        /* end= */ start);
  }

  /** Returns a copy of this call with the given key. */
  public TimedCall onKey(Object object) {
    return new TimedCall(client, object, call, start, end);
  }
}
