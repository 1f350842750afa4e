package minos.cli.init.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PlaceholderFinderTest {
  private final PlaceholderFinder finder =
      new PlaceholderFinder(
          List.of(
              Map.of("client", 8001, "peer", 9001),
              Map.of("client", 8002, "peer", 9002),
              Map.of("client", 8003, "peer", 9003)));

  @Test
  void finds_ids_from_zero_and_a_list_with_semicolons() {
    String list = " '1,:9001;2,:9002;3,:9003'";

    assertEquals(
        List.of("kv {number|-1} {client} '{members|;}'"),
        finder.generalize(
            List.of("kv 0 8001" + list, "kv 1 8002" + list, "kv 2 8003" + list), true));
    assertEquals(Optional.of("{number},127.0.0.1:{peer}"), finder.memberTemplate());
  }

  @Test
  void finds_names_and_the_other_servers() {
    assertEquals(
        List.of("kv {id} --peers={others}"),
        finder.generalize(
            List.of(
                "kv a --peers=b=h:9002,c=h:9003",
                "kv b --peers=a=h:9001,c=h:9003",
                "kv c --peers=a=h:9001,b=h:9002"),
            true));
    assertEquals(Optional.of("{id}=h:{peer}"), finder.memberTemplate());
  }

  @Test
  void names_each_port_of_a_shared_file_but_no_timeout() {
    String file = "h:9001\nh:9002\nh:9003\ntimeout: 8001";

    assertEquals(
        List.of("h:{n1.peer}\nh:{n2.peer}\nh:{n3.peer}\ntimeout: 8001"),
        finder.generalize(List.of(file, file, file), false));
  }

  @Test
  void takes_the_port_of_the_previous_server_for_no_counter() {
    assertEquals(
        List.of("kv", "kv -join {n1.peer}", "kv -join {n2.peer}"),
        finder.generalize(List.of("kv", "kv -join 9001", "kv -join 9002"), true));
  }

  @Test
  void keeps_a_command_for_each_server_if_no_rule_explains_them() {
    assertEquals(
        List.of("kv {client} 7", "kv {client} 3", "kv {client} 9"),
        finder.generalize(List.of("kv 8001 7", "kv 8002 3", "kv 8003 9"), true));
  }

  @Test
  void keeps_the_names_in_a_list_if_the_servers_keep_theirs() {
    PlaceholderFinder finder =
        new PlaceholderFinder(List.of(Map.of("peer", 8001), Map.of("peer", 8002)));

    assertEquals(
        "kv B A=h:{n1.peer},B=h:{peer} join",
        finder
            .generalize(List.of("kv A A=h:8001,B=h:8002", "kv B A=h:8001,B=h:8002 join"), true)
            .getLast());
  }
}
