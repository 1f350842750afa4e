package minos.run.series;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import minos.local.OutsidePlaces.Kind;
import minos.local.OutsidePlaces.Place;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("Clusters on one machine")
@DisplayNameGeneration(ReplaceUnderscores.class)
class NeighbourhoodTest {
  private final Neighbourhood machine = new Neighbourhood();

  @Test
  void wait_until_the_first_has_shown_that_it_keeps_its_own_data() {
    Neighbourhood.Stay first = machine.enter("a");
    assertFalse(machine.admits("a") || machine.admits("b"));

    first.keepsOwnData();
    assertTrue(machine.admits("a") && machine.admits("b"));
  }

  @Test
  void may_have_random_ports() {
    runAlone(port(40001));
    assertFalse(machine.admits("a"));

    runAlone(port(40002));
    assertTrue(machine.admits("a"));
    assertEquals(List.of(), machine.whyAlone());
  }

  @Test
  void may_not_have_a_fixed_port_beside_a_random_one() {
    runAlone(port(40001), port(7000));
    runAlone(port(40002), port(7000));

    assertFalse(machine.admits("a"));
    assertTrue(machine.whyAlone().getFirst().contains("listen on port 7000"));
  }

  @Test
  void may_not_write_to_a_fixed_folder_even_with_random_names() {
    runAlone(new Place(Kind.FILE, "write to /srv/db/1", ""));
    runAlone(new Place(Kind.FILE, "write to /srv/db/2", ""));

    assertFalse(machine.admits("a"));
  }

  @Test
  void blame_the_store_only_for_runs_that_had_no_neighbour_once_they_share() {
    Neighbourhood.Stay alone = runAlone();
    Neighbourhood.Stay first = machine.enter("a");
    Neighbourhood.Stay second = machine.enter("a");
    first.uses(List.of(port(7000), port(7000)));
    assertTrue(first.interference().isEmpty());

    second.uses(List.of(port(7000)));

    assertTrue(first.interference().isPresent() && second.interference().isPresent());
    assertTrue(alone.interference().isEmpty());
  }

  private Neighbourhood.Stay runAlone(Place... places) {
    Neighbourhood.Stay stay = machine.enter("a");
    stay.uses(List.of(places));
    stay.keepsOwnData();
    stay.end();
    return stay;
  }

  private static Place port(int number) {
    return new Place(Kind.PORT, "listen on port " + number, "");
  }
}
