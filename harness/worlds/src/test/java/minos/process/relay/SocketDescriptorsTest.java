package minos.process.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The search for a socket's process")
@DisplayNameGeneration(ReplaceUnderscores.class)
class SocketDescriptorsTest {

  private static final List<Long> PIDS = List.of(10L, 20L, 30L);

  private final Path proc;
  private final SocketDescriptors descriptors;

  SocketDescriptorsTest(@TempDir Path proc) throws IOException {
    this.proc = proc;
    this.descriptors = new SocketDescriptors(proc);
    open("10/fd/1", "pipe:[5]");
    open("10/fd/7", "socket:[100]");
    open("20/fd/7", "socket:[200]");
  }

  @Test
  void skips_other_files_and_processes_that_have_exited() {
    assertEquals(List.of("100"), descriptors.inodes(10));
    assertEquals(List.of(), descriptors.inodes(30));
    assertEquals(Optional.empty(), descriptors.findOwner("20", PIDS));
  }

  @Test
  void begins_at_the_descriptor_of_an_earlier_connection() throws IOException {
    assertEquals(Optional.of(20L), descriptors.findOwner("200", PIDS));

    // Both processes have the next socket, so the answer shows where the search began.
    open("10/fd/8", "socket:[201]");
    open("20/fd/7", "socket:[201]");

    assertEquals(Optional.of(20L), descriptors.findOwner("201", PIDS));
  }

  @Test
  void is_not_misled_by_an_earlier_connection() throws IOException {
    assertEquals(Optional.of(20L), descriptors.findOwner("200", PIDS));

    assertEquals(Optional.of(10L), descriptors.findOwner("100", PIDS));
    assertEquals(Optional.empty(), descriptors.findOwner("200", List.of(10L)));
    Files.delete(proc.resolve("20/fd/7"));
    assertEquals(Optional.empty(), descriptors.findOwner("200", PIDS));
  }

  private void open(String descriptor, String target) throws IOException {
    Path link = proc.resolve(descriptor);
    Files.createDirectories(link.getParent());
    Files.deleteIfExists(link);
    Files.createSymbolicLink(link, Path.of(target));
  }
}
