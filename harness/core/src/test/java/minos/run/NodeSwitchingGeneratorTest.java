package minos.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import minos.cluster.Client;
import minos.generate.Generator;
import minos.generate.Generator.Context;
import minos.generate.Generator.Invocation;
import minos.generate.Generator.Next;
import minos.generate.Generators;
import minos.generate.Seed;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;

@DisplayName("Clients that continue at another node")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class NodeSwitchingGeneratorTest {
  private static final List<String> NODES = List.of("n1", "n2", "n3");
  private static final Invocation READ = new Invocation("read", 1L, null);
  private static final Invocation WRITE = new Invocation("write", 1L, 7L);

  @Test
  void switch_to_every_node_but_only_before_reads() {
    List<Invocation> load =
        operations(
            1000,
            new NodeSwitchingGenerator(
                new Seed(1), 5, NODES, Generators.repeat(Generators.each(List.of(READ, WRITE)))));

    Set<Object> nodes = load.stream().flatMap(op -> node(op).stream()).collect(Collectors.toSet());
    long switches = load.stream().filter(op -> !node(op).isEmpty()).count();

    assertEquals(Set.copyOf(NODES), nodes);
    assertTrue(switches > 70 && switches < 130, switches + " of 500 reads, one in five expected");
    assertTrue(load.stream().filter(op -> op.f().equals("write")).allMatch(WRITE::equals));
  }

  @Test
  void read_a_change_at_different_nodes() {
    Generator readTwice =
        new Generator() {
          @Override
          public Next next(Context context) {
            return new Next.Done();
          }

          @Override
          public List<Invocation> after(Invocation succeeded) {
            return List.of(READ, READ, READ);
          }
        };

    List<Invocation> reads =
        new NodeSwitchingGenerator(new Seed(1), 5, NODES, readTwice).after(WRITE);

    assertEquals(
        Set.copyOf(NODES),
        reads.stream().flatMap(op -> node(op).stream()).collect(Collectors.toSet()));
  }

  @Test
  void take_part_in_a_surge() {
    Generator writesInSurges =
        new Generator() {
          @Override
          public Next next(Context context) {
            return new Next.Done();
          }

          @Override
          public Generator surge(int factor) {
            return Generators.once(WRITE);
          }
        };

    Generator surging = new NodeSwitchingGenerator(new Seed(1), 5, NODES, writesInSurges).surge(10);

    assertEquals(List.of(WRITE), operations(2, surging));
  }

  @Test
  void read_every_object_at_each_node_in_the_end() {
    List<Invocation> reads =
        operations(
            9, NodeSwitchingGenerator.atEachNode(NODES, Generators.each(List.of(READ, WRITE))));

    assertEquals(
        List.of(List.of("n1"), List.of("n2"), List.of("n3"), List.of()),
        reads.stream().map(NodeSwitchingGeneratorTest::node).toList());
  }

  @Test
  void try_another_node_after_a_failed_read() {
    Invocation first =
        operations(1, NodeSwitchingGenerator.atEachNode(NODES, Generators.once(READ))).getFirst();

    assertFalse(node(first).isEmpty());
    assertEquals(READ, NodeSwitchingGenerator.routeAnywhere(first));
  }

  private static List<Object> node(Invocation invocation) {
    Object node = invocation.extra().get(Client.CONTINUE_AT);
    return node == null ? List.of() : List.of(node);
  }

  private static List<Invocation> operations(int count, Generator generator) {
    List<Invocation> operations = new ArrayList<>();
    Generator rest = generator;
    while (operations.size() < count
        && rest.next(new Context(0, 0)) instanceof Next.Invoke(Invocation next, Generator more)) {
      operations.add(next);
      rest = more;
    }
    return operations;
  }
}
