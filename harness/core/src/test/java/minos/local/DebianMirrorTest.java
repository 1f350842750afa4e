package minos.local;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;

@DisplayName("The mirror of Debian among the sources of apt")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class DebianMirrorTest {
  private static Optional<String> among(String... suites) {
    return DebianMirror.find(
        Stream.of(suites).map(it -> "'http://" + it + "/InRelease' file 0").toList(), List.of());
  }

  @Test
  void is_neither_that_of_a_vendor_nor_that_of_security_updates() {
    assertEquals(
        Optional.of("http://mirror.example/debian/"),
        among(
            "tools.example/dists/bookworm",
            "mirror.example/debian-security/dists/bookworm-security",
            "mirror.example/debian/dists/bookworm"));
  }

  @Test
  void may_be_configured_for_another_release() {
    assertEquals(
        Optional.of("http://one.example/debian/"), among("one.example/debian/dists/trixie"));
  }

  @Test
  void is_missing_where_only_other_archives_are_configured() {
    assertEquals(Optional.empty(), among("u.example/ubuntu/dists/noble"));
  }
}
