package minos.execution;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import minos.check.Counterexample;
import minos.check.proof.Certificate;
import minos.cluster.Secrets;
import minos.fault.FaultRecord;
import minos.history.Op;
import minos.history.Operation;
import minos.local.Folders;
import minos.outcome.Finding;
import minos.results.FileAccessException;

/**
 * Masks secrets in a run's files. In JSON, only store output is masked, so a password that happens
 * to be {@code read} does not mask the names of operations.
 */
record SecretMasker(Secrets secrets) {
  private static final int CHUNK_BYTES = 1 << 20;

  /** Consecutive chunks overlap by this much, so that a secret on a boundary is found. */
  private static final int OVERLAP_BYTES = 1 << 14;

  private static final Set<String> STORE_OUTPUT_FIELDS = Set.of("error", "evidence", Op.EXCHANGE);

  String mask(String text) {
    return secrets.mask(text);
  }

  private List<String> mask(List<String> texts) {
    return texts.stream().map(secrets::mask).toList();
  }

  Map<String, String> mask(Map<String, String> description) {
    Map<String, String> masked = new TreeMap<>(description);
    masked.replaceAll((name, text) -> mask(text));
    return masked;
  }

  Op mask(Op op) {
    if (secrets.isEmpty() || Collections.disjoint(op.extra().keySet(), STORE_OUTPUT_FIELDS)) {
      return op;
    }
    Map<String, Object> extra = new LinkedHashMap<>(op.extra());
    extra.replaceAll(
        (name, value) -> STORE_OUTPUT_FIELDS.contains(name) ? maskOutput(value) : value);
    return new Op(
        op.index(), op.time(), op.process(), op.type(), op.f(), op.key(), op.value(), extra);
  }

  FaultRecord mask(FaultRecord fault) {
    return new FaultRecord(
        fault.fault(),
        fault.value(),
        fault.requestedNanos(),
        mask(fault.injection()),
        mask(fault.healing()),
        mask(fault.errors()),
        fault.availability(),
        fault.exposure());
  }

  private FaultRecord.Proof mask(FaultRecord.Proof proof) {
    return proof.with(proof.nanos(), mask(proof.evidence()));
  }

  /**
   * Masks a log, or all logs in a folder. Keeps file sizes, since a log's {@code .times} file
   * records by byte offset when the output arrived.
   */
  void maskLogs(Path path) throws FileAccessException {
    if (secrets.isEmpty() || !Files.exists(path)) {
      return;
    }
    try {
      for (Path file : Folders.files(path)) {
        boolean holdsArrivalTimes = file.toString().endsWith(".times");
        if (!holdsArrivalTimes) {
          maskLog(file);
        }
      }
    } catch (IOException e) {
      throw FileAccessException.writeError(path, e);
    }
  }

  private void maskLog(Path log) throws IOException {
    log.toFile().setWritable(true);
    try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "rw")) {
      byte[] bytes = new byte[CHUNK_BYTES];
      for (long from = 0; from < file.length(); from += CHUNK_BYTES - OVERLAP_BYTES) {
        int length = (int) Math.min(CHUNK_BYTES, file.length() - from);
        file.seek(from);
        file.readFully(bytes, 0, length);
        if (secrets.maskInPlace(bytes, length)) {
          file.seek(from);
          file.write(bytes, 0, length);
        }
      }
    }
  }

  /** Masks a counterexample from outside the history; the history itself is already masked. */
  Finding maskCounterexample(Finding finding) {
    return finding.with(
        finding.signature(),
        Finding.Evidence.of(finding.evidence().counterexample().map(this::maskOperations)));
  }

  private Counterexample maskOperations(Counterexample counterexample) {
    if (!(counterexample.certificate() instanceof Certificate.InProse certificate)) {
      return counterexample;
    }
    UnaryOperator<Operation> maskOperation =
        it -> new Operation(it.invocation(), it.completion().map(this::maskIncludingValue));
    List<Operation> maskedOps = certificate.operations().stream().map(maskOperation).toList();
    Certificate maskedCertificate =
        new Certificate.InProse(
            certificate.anomalyName(),
            maskedOps,
            certificate.explanation().mapStrings(secrets::mask),
            certificate.isTitled());
    return new Counterexample(
        maskOperation.apply(counterexample.refused()),
        counterexample.possible(),
        maskedCertificate,
        counterexample.explanation(),
        counterexample.order());
  }

  private Object maskOutput(Object output) {
    return output instanceof List<?> lines
        ? mask(lines.stream().map(String::valueOf).toList())
        : mask(String.valueOf(output));
  }

  private Op maskIncludingValue(Op op) {
    Object value = op.value() instanceof String text ? mask(text) : op.value();
    return mask(
        new Op(
            op.index(), op.time(), op.process(), op.type(), op.f(), op.key(), value, op.extra()));
  }
}
