package minos.store.client;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import minos.cluster.Client.Completion;
import minos.cluster.UnreadableAnswerException;
import minos.generate.Generator.Invocation;
import minos.history.Mismatch;
import minos.history.Op;
import minos.host.cluster.ServerLocation;
import minos.store.description.StoreClients;
import minos.store.request.CasRefusals;
import minos.store.request.ExchangeLog;
import minos.store.request.RequestDescription;
import minos.store.request.RequestResult;
import minos.store.request.RequestSender;
import minos.store.request.StoreOperations;
import minos.store.request.ValueVersions;
import org.jspecify.annotations.Nullable;

/** Sends the request of an operation to one server, and waits for its outcome. */
public record OperationExchange(
    StoreClients clients,
    RequestSender sender,
    ServerLocation server,
    Duration timeout,
    ExchangeLog log) {
  private static final int PRECONDITION_FAILED = 412;

  public Completion perform(Op op) {
    RequestDescription call = clients.requestFor(op);
    Map<String, String> values = DescribedStoreClient.placeholderValues(server, call.request(), op);
    if (op.value() instanceof List<?> pair && call.request().hasPlaceholder(ValueVersions.KEY)) {
      return performByVersion(op, pair.getFirst(), call, values);
    }
    return send(op, call, values);
  }

  private Completion send(Op op, RequestDescription call, Map<String, String> values) {
    RequestResult result = sender.sendAndCheckCompleteness(call, values, timeout, log);
    Completion completion = call.completion(op, result, server.node());
    if (call.mayChangeState() && completion.type() == Op.Type.FAIL) {
      return unlessRedirected(
          call,
          result,
          isGivenToWritesToo(call, result)
              ? CasRefusals.marked(completion, Mismatch.NO)
              : completion);
    }
    return call.versionLocator().isPresent() && result instanceof RequestResult.Answer answer
        ? sender.versions().learn(call.versionLocator().get(), op, answer, completion)
        : completion;
  }

  /** Whether {@code write} shares this refusal, while the cas also has refusals of its own. */
  private boolean isGivenToWritesToo(RequestDescription call, RequestResult result) {
    RequestDescription write = clients.requests().get("write");
    return write != null
        && call.mismatch().isEmpty()
        && result instanceof RequestResult.Answer answer
        && write.isRefusal(answer)
        && call.fail().size() > write.fail().size();
  }

  /**
   * A server may pass a change on, lose the answer, and then redirect the client. So a failure
   * after a redirect is certain only if the description lists the redirect under {@code fail}.
   */
  private Completion unlessRedirected(
      RequestDescription call, RequestResult result, Completion failure) {
    Optional<RequestResult.Answer> redirect =
        log.redirects().stream().filter(it -> !call.isRefusal(it)).findFirst();
    if (redirect.isEmpty()) {
      return failure;
    }
    Map<String, Object> extra = new TreeMap<>(CasRefusals.marked(failure, Mismatch.NO).extra());
    extra.put(
        "error",
        "%s, after a redirect; add %d to 'fail' if a server that redirects never applies the request"
            .formatted(result.describe(), redirect.get().status()));
    if (result instanceof RequestResult.Answer) {
      extra.put(Op.REFUSED_AFTER_REDIRECT, true);
    }
    return new Completion(Op.Type.INFO, failure.value(), extra);
  }

  /**
   * Performs a cas on the condition of a version. Reads first, unless a client has seen the value.
   */
  private Completion performByVersion(
      Op cas, @Nullable Object old, RequestDescription call, Map<String, String> values) {
    if (sender.versions().find(cas.key(), old).isEmpty()) {
      Completion unused = perform(readFor(cas, Integer.MAX_VALUE));
    }
    Optional<String> version = sender.versions().find(cas.key(), old);
    if (version.isEmpty()) {
      return StoreOperations.errorCompletion(
          Op.Type.FAIL, cas, "not sent: no read has returned the old value", server.node());
    }
    values.put(ValueVersions.KEY, version.get());
    Completion completion = send(cas, call, values);
    boolean mayBeForWeakTag =
        version.get().startsWith("W/")
            && log.lastAnswer().filter(it -> it.status() == PRECONDITION_FAILED).isPresent();
    if (Mismatch.of(completion.extra()) == Mismatch.NO && !mayBeForWeakTag) {
      return completion;
    }
    // The version has differed. Only another read tells whether it can change without the value.
    Completion read =
        new OperationExchange(clients, sender, server, timeout, new ExchangeLog(/* lengthMax= */ 0))
            .perform(readFor(cas, Integer.MAX_VALUE / 2));
    if (read.type() != Op.Type.OK || !sender.versions().identifyValues()) {
      return CasRefusals.marked(completion, Mismatch.NO);
    }
    return mayBeForWeakTag && Objects.equals(read.value(), old)
        ? weakTagError(cas, version.get())
        : completion;
  }

  private Completion weakTagError(Op cas, String tag) {
    return UnreadableAnswerException.markUnreadable(
        StoreOperations.errorCompletion(
            Op.Type.FAIL,
            cas,
            "answered 412 to the current ETag %s, since a weak ETag never satisfies If-Match; make the store send strong ones, or name another 'version'"
                .formatted(tag),
            server.node()));
  }

  /**
   * A read of the same key that the history does not show.
   *
   * @param highestId its index is the {request-id}, which must differ from those of all operations
   */
  private static Op readFor(Op cas, long highestId) {
    return new Invocation("read", cas.key(), /* value= */ null, cas.extra())
        .op(highestId - cas.index(), cas.time(), cas.process());
  }
}
