package minos.external;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.check.Budget;
import minos.check.Checker;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.linear.Linearizability;
import minos.check.online.LinearizabilityMonitor;
import minos.check.weaker.SequentialConsistency;
import minos.cluster.Client;
import minos.cluster.ClientContractViolationException;
import minos.cluster.Cluster;
import minos.cluster.Deployment;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;
import minos.generate.Generator;
import minos.history.History;
import minos.history.Op;
import minos.local.LocalProgram;
import minos.model.Call;
import minos.run.Workload;
import minos.store.DescribedStoreSystem;
import minos.store.parse.StoreDescriptionParser;
import minos.time.RealTime;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A workload of programs")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("long")
class ProgramWorkloadTest {
  private static final Path LEDGER = Path.of("..", "..", "docs", "programs", "ledger.yaml");
  private static final Workload.Options OPTIONS = new Workload.Options(2, 2, 1);

  /** A correct model of a register, if it were not for the line that it adds after a write. */
  private static final String TALKATIVE_MODEL =
      """
      import json, sys, time
      for line in sys.stdin:
          step = json.loads(line)
          if step['f'] == 'write':
              print(json.dumps({'state': step['value']}), flush=True)
              time.sleep(0.05)
              print('EXTRA', flush=True)
          else:
              fits = step.get('result', step['state']) == step['state']
              print(json.dumps({'state': step['state']} if fits else 'impossible'), flush=True)
      """;

  private static final List<Op> WRITE_AND_READ =
      List.of(
          new Op(0, 0, 0, Op.Type.INVOKE, "write", null, 1L, Map.of()),
          new Op(1, 1, 0, Op.Type.OK, "write", null, 1L, Map.of()),
          new Op(2, 2, 0, Op.Type.INVOKE, "read", null, null, Map.of()),
          new Op(3, 3, 0, Op.Type.OK, "read", null, 1L, Map.of()));

  @BeforeEach
  void needsPython() {
    assumeTrue(LocalProgram.find("python3").isPresent(), "there is no python3 on the PATH");
  }

  @ParameterizedTest(name = "{0} servers: {1}")
  @CsvSource({"1, VALID", "2, INVALID"})
  void tells_a_correct_store_from_a_wrong_one(int servers, Validity expected) throws Exception {
    DescribedStoreSystem store = new DescribedStoreSystem(StoreDescriptionParser.read(LEDGER));
    Workload ledger = store.providedWorkloads().getFirst();
    History history = perform(store, servers, ledger);

    assertEquals(
        expected,
        ledger
            .checker(OPTIONS)
            .check(history, new Budget(Duration.ofSeconds(60), System::nanoTime))
            .validity());
  }

  /** Performs 60 operations, at each server in turn. */
  private static History perform(SystemUnderTest store, int servers, Workload workload)
      throws Exception {
    RealTime time = new RealTime();
    List<Op> ops = new ArrayList<>();
    try (Cluster cluster =
        store.start(
            new SystemUnderTest.Setup(
                "test", new Deployment("exec", World.PROCESS, servers, List.of(), ""), 1),
            time)) {
      List<Client> clients = List.of(cluster.open(0), cluster.open(1));
      for (Generator.Invocation invocation : first(workload.generator(OPTIONS), 60)) {
        Op op = invocation.op(ops.size(), ops.size(), ops.size() / 2 % 2);
        ops.add(op);
        clients
            .get(op.process())
            .invoke(
                op,
                done ->
                    ops.add(
                        new Op(
                            ops.size(),
                            ops.size(),
                            op.process(),
                            done.type(),
                            op.f(),
                            op.key(),
                            done.value(),
                            Map.of())));
        assertTrue(time.await(Duration.ofSeconds(30), () -> ops.size() % 2 == 0));
      }
    }
    return new History(ops);
  }

  @Test
  void generates_the_same_operations_again_and_others_in_each_batch() throws Exception {
    Generator operations =
        StoreDescriptionParser.read(LEDGER)
            .clients()
            .customWorkloads()
            .getFirst()
            .generator(OPTIONS);
    List<Generator.Invocation> all = first(operations, 3_500);

    assertEquals(all, first(operations, 3_500));
    assertNotEquals(all.subList(0, 1_000), all.subList(1_000, 2_000));
  }

  @ParameterizedTest(name = "{1}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "input(); exit('no such account') | `exited with code 1 before it answered"
            + " {\"state\":null,\"process\":0,\"f\":\"read\",\"value\":null}: no such account`",
        "input(); print('hello') | wrote 'hello', which is not JSON; log to standard error",
        "input(); print('{}') | `wrote '{}', not {\"state\": ...} or \"impossible\", nor"
            + " {\"states\": [...]} or {\"impossible\": \"why\"}`",
        "input(); input() | `did not answer"
            + " {\"state\":null,\"process\":0,\"f\":\"read\",\"value\":null} within 5 s; does it"
            + " flush its output?`",
      })
  void says_what_is_wrong_with_a_model(String code, String expected) {
    ProgramModel model = new ProgramModel("own", python(code));

    assertEquals(
        "it " + expected,
        assertThrows(
                IllegalArgumentException.class,
                () -> model.step(model.initial(), new Call("read", null, false, null)))
            .getMessage());
  }

  @ParameterizedTest(name = "{1}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "`print(json.dumps({'valid': len(sys.stdin.readlines()) == 2}))` | VALID",
        "`print(json.dumps({'valid': False, 'reason': 'No.', 'ops': [1]}))` | INVALID",
        "`print(json.dumps({'valid': 'yes'}))` | UNKNOWN",
        "`print('{\"valid\": false, \"valid\": true}')` | UNKNOWN",
        "`print(json.dumps({'valid': True})); exit('crashed')` | UNKNOWN",
        "`print(json.dumps({'valid': False})); print(json.dumps({'valid': True}))` | UNKNOWN",
        "pass | UNKNOWN",
      })
  void takes_only_a_clear_verdict_from_a_checker(String code, Validity expected) {
    History history =
        new History(
            List.of(
                new Op(0, 0, 0, Op.Type.INVOKE, "read", null, null, Map.of()),
                new Op(1, 1, 0, Op.Type.OK, "read", null, 1L, Map.of())));

    Verdict verdict =
        new ProgramChecker("own", python("import json, sys; " + code))
            .check(history, new Budget(Duration.ofSeconds(30), System::nanoTime));

    assertEquals(expected, verdict.validity(), verdict::toString);
    assertEquals(expected == Validity.INVALID, verdict.counterexample().isPresent());
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"impossible\"", "{\"state\": 1}"})
  void gets_no_verdict_from_a_model_that_writes_a_line_too_many(String extra) {
    for (Checker checker :
        List.<Checker>of(
            new Linearizability(talkative(extra)), new SequentialConsistency(talkative(extra)))) {
      assertOutOfStep(
          checker.check(
              new History(WRITE_AND_READ), new Budget(Duration.ofSeconds(30), System::nanoTime)));
    }
  }

  @Test
  void gets_no_violation_from_such_a_model_during_the_run() {
    LinearizabilityMonitor monitor =
        LinearizabilityMonitor.ofRun(new Linearizability(talkative("\"impossible\"")));

    WRITE_AND_READ.forEach(op -> assertEquals(Optional.empty(), monitor.accept(op)));

    assertOutOfStep(monitor.close());
    assertEquals(Optional.empty(), monitor.violation());
  }

  @Test
  void refuses_such_a_model_before_the_run() {
    UserProgram generator =
        python(
            "import json; print(json.dumps({'f': 'write', 'value': 1}));"
                + " print(json.dumps({'f': 'read', 'final': True}))");
    Workload workload =
        new ProgramWorkload("own", generator, new Linearizability(talkative("\"impossible\"")));

    assertThrows(ClientContractViolationException.class, () -> workload.checker(OPTIONS));
  }

  private static ProgramModel talkative(String extra) {
    return new ProgramModel("own", python(TALKATIVE_MODEL.replace("EXTRA", extra)));
  }

  private static void assertOutOfStep(Verdict verdict) {
    assertEquals(Validity.UNKNOWN, verdict.validity(), verdict::toString);
    assertTrue(verdict.toString().contains("more lines than it was asked"), verdict::toString);
  }

  private static UserProgram python(String code) {
    return new UserProgram("it", LocalProgram.of("python3", "-c", code));
  }

  private static List<Generator.Invocation> first(Generator generator, int count) {
    List<Generator.Invocation> all = new ArrayList<>();
    Generator next = generator;
    while (all.size() < count
        && next.next(new Generator.Context(0, 0))
            instanceof Generator.Next.Invoke(Generator.Invocation invocation, Generator rest)) {
      all.add(invocation);
      next = rest;
    }
    return all;
  }
}
