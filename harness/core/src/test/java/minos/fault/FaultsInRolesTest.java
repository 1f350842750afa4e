package minos.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Set;
import minos.cluster.NodeRole;
import minos.cluster.Roles;
import minos.cluster.capability.StoreVariants;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The faults of a store with roles")
@DisplayNameGeneration(ReplaceUnderscores.class)
class FaultsInRolesTest {
  private static final Roles ROLES =
      new Roles(
          List.of(
              new NodeRole("meta", List.of("n1", "n2", "n3"), NodeRole.Use.SERVER, false, false),
              new NodeRole("data", List.of("n4", "n5", "n6"), NodeRole.Use.SERVER, true, true),
              new NodeRole("ui", List.of("n7"), NodeRole.Use.HELPER, false, false)));
  private static final FaultSupport SUPPORT =
      new FaultSupport(
          7,
          Map.of(),
          List.of(),
          Set.of(),
          new StoreVariants() {
            @Override
            public Roles roles() {
              return ROLES;
            }
          },
          false);

  @Test
  void hit_one_role_each_and_aim_only_at_leaders_that_Minos_can_find() {
    List<String> labels = labels("pause");

    assertTrue(
        labels.containsAll(
            List.of("pause-minority@meta", "pause-minority@data", "pause-leader@data")),
        labels::toString);
    assertTrue(
        labels.stream()
            .noneMatch(label -> label.equals("pause-leader@meta") || label.endsWith("@ui")),
        labels::toString);
  }

  @Test
  void can_cut_between_two_roles() {
    assertEquals(List.of("partition-between@meta+data"), labels("partition-between@meta+data"));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "kill@ui, never hit",
    "kill-n7, never hit",
    "kill@dta, did you mean 'data'",
    "kill-leader@meta, has no 'leads'"
  })
  void are_refused_where_they_cannot_be(String fault, String reason) {
    Exception refusal = assertThrows(IllegalArgumentException.class, () -> labels(fault));

    assertTrue(String.valueOf(refusal.getMessage()).contains(reason), refusal::toString);
  }

  @Test
  void count_majorities_within_each_role() {
    Fault kill =
        NamedFaults.resolveNames(List.of("kill-all"), SUPPORT).getFirst().faults().getFirst();

    assertTrue(kill.leavesMajority(new FaultValue.Nodes(List.of("n1", "n4")), ROLES));
    assertFalse(kill.leavesMajority(new FaultValue.Nodes(List.of("n1", "n2")), ROLES));
  }

  private static List<String> labels(String fault) {
    return NamedFaults.resolveNames(List.of(fault), SUPPORT).stream()
        .flatMap(kind -> kind.faults().stream())
        .map(Fault::label)
        .toList();
  }
}
