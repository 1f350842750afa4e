package minos.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import minos.cluster.StoreChoices;
import minos.store.description.StoreDescription;
import minos.store.parse.StoreDescriptionParser;
import minos.untested.NotTested;
import org.junit.jupiter.api.Test;

class UnusedPartsFinderTest {
  @Test
  void names_the_values_of_a_varied_setting_that_the_run_did_not_have() {
    String text =
"""
command: ./store {client} {var.cache}
ports: [client]
variables: {cache: {vary: [64, 8, 1]}}
read: {http: "GET http://{address}:{client}/{key}"}
write: {http: "PUT http://{address}:{client}/{key}", body: "{value}"}
""";
    StoreDescription store =
        StoreDescriptionParser.read("store.yaml", text, Path.of(""), StoreChoices.NONE);

    assertEquals(
        List.of("use --var cache=8", "use --var cache=1"),
        new UnusedPartsFinder(store, "read-write")
            .entries().stream().map(NotTested::remedy).toList());
  }
}
