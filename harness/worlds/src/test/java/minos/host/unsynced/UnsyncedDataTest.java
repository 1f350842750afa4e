package minos.host.unsynced;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.TreeMap;
import minos.cluster.PowerLossRule;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

@DisplayName("A power loss of a plain process")
@DisplayNameGeneration(ReplaceUnderscores.class)
@EnabledOnOs(OS.LINUX)
@Tag("long")
class UnsyncedDataTest {
  private static final List<String> NAMES = List.of("a", "b", "c");

  @TempDir private Path root = Path.of(".");

  /** A file of the slow twin, which keeps all that was written and all that was synced. */
  private static final class Content {
    private String written = "";
    private String synced = "";
  }

  /** Makes random calls on real files and on the twin. */
  private static final class Trial {
    private final Path folder;
    private final PowerLossRule rule;
    private final UnsyncedData data;
    private final Map<String, Content> names = new TreeMap<>();

    /** What each name has been since the folder was synced, the oldest first. */
    private final List<Map<String, Content>> unsyncedNames = new ArrayList<>(List.of(Map.of()));

    Trial(Path root, PowerLossRule rule) throws IOException {
      this.rule = rule;
      folder = Files.createDirectories(root.resolve("data"));
      data =
          new UnsyncedData(folder, Files.createDirectory(root.resolve("kept")), rule, any -> false);
    }

    void call(SplittableRandom random) throws IOException {
      String name = NAMES.get(random.nextInt(3));
      Path file = folder.resolve(name);
      Content content = names.get(name);
      int choice = random.nextInt(12);
      if (choice == 0) {
        data.sync(folder, folder, false);
        unsyncedNames.clear();
      } else if (content == null || choice < 5) {
        if (content == null) {
          data.beforeCreate(file);
        }
        String text = String.valueOf(random.nextInt(1000)).repeat(700);
        Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        names.computeIfAbsent(name, any -> new Content()).written += text;
      } else if (choice < 9) {
        data.sync(file, file, false);
        if (rule == PowerLossRule.LINUX) {
          unsyncedNames.clear();
        }
        content.synced = content.written;
      } else if (choice < 11) {
        String other = NAMES.get((NAMES.indexOf(name) + 1) % 3);
        assertTrue(data.beforeRename(file, folder.resolve(other)));
        Files.move(file, folder.resolve(other), StandardCopyOption.ATOMIC_MOVE);
        names.put(other, names.remove(name));
      } else {
        data.beforeRemove(file);
        Files.delete(file);
        names.remove(name);
      }
      unsyncedNames.add(Map.copyOf(names));
    }

    Optional<String> found(String name) throws IOException {
      Path file = folder.resolve(name);
      return Files.exists(file) ? Optional.of(Files.readString(file)) : Optional.empty();
    }
  }

  private Trial trial(PowerLossRule rule, int seed) throws IOException {
    Trial trial = new Trial(root.resolve(String.valueOf(seed)), rule);
    SplittableRandom random = new SplittableRandom(seed);
    for (int step = 0; step < 30; step++) {
      trial.call(random);
    }
    return trial;
  }

  @ParameterizedTest
  @EnumSource
  void leaves_exactly_what_was_synced(PowerLossRule rule) throws IOException {
    for (int seed = 0; seed < 200; seed++) {
      Trial trial = trial(rule, seed);
      UnsyncedData.Loss unused = trial.data.dropUnsynced(Optional.empty());
      for (String name : NAMES) {
        assertEquals(
            Optional.ofNullable(trial.unsyncedNames.getFirst().get(name)).map(it -> it.synced),
            trial.found(name),
            name + " with seed " + seed);
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void that_tears_leaves_for_each_name_a_file_that_it_has_had_with_at_least_its_synced_part(
      PowerLossRule rule) throws IOException {
    int torn = 0;
    for (int seed = 0; seed < 200; seed++) {
      Trial trial = trial(rule, seed);
      UnsyncedData.Loss unused = trial.data.dropUnsynced(Optional.of(new SplittableRandom(seed)));
      for (String name : NAMES) {
        Optional<String> found = trial.found(name);
        List<Optional<Content>> possible =
            trial.unsyncedNames.stream()
                .map(names -> Optional.ofNullable(names.get(name)))
                .toList();
        assertTrue(
            found.isEmpty()
                ? possible.contains(Optional.<Content>empty())
                : possible.stream()
                    .flatMap(Optional::stream)
                    .anyMatch(it ->
                        found.get().startsWith(it.synced) && it.written.startsWith(found.get())),
            name + " with seed " + seed);
        torn +=
            found.isPresent()
                    && possible.stream()
                        .flatMap(Optional::stream)
                        .noneMatch(it -> List.of(it.synced, it.written).contains(found.get()))
                ? 1
                : 0;
      }
    }
    assertTrue(torn > (rule == PowerLossRule.POSIX ? 20 : 5), "only " + torn + " files were torn");
  }

  @Test
  void takes_pages_that_were_overwritten_after_the_copy_unless_they_were_synced()
      throws IOException {
    Trial trial = new Trial(root, PowerLossRule.LINUX);
    for (String name : List.of("a", "b")) {
      Path file = Files.writeString(trial.folder.resolve(name), "old");
      trial.data.beforeOpenForWriting(file);
    }
    trial.data.copyFilesInUse(Instant.EPOCH);
    Files.writeString(trial.folder.resolve("a"), "new", StandardOpenOption.WRITE);
    Path synced = Files.writeString(trial.folder.resolve("b"), "new", StandardOpenOption.WRITE);
    trial.data.sync(synced, synced, false);

    assertEquals(
        new UnsyncedData.Loss(3, List.of("a"), List.of(), false),
        trial.data.dropUnsynced(Optional.empty()));
    assertEquals(
        List.of("old", "new"),
        List.of(trial.found("a").orElseThrow(), trial.found("b").orElseThrow()));
  }

  @Test
  void takes_overwritten_pages_at_the_beginning_of_a_large_file() throws IOException {
    Trial trial = new Trial(root, PowerLossRule.LINUX);
    Path file = trial.folder.resolve("a");
    try (RandomAccessFile log = new RandomAccessFile(file.toFile(), "rw")) {
      log.write("x".repeat(129 << 20).getBytes(StandardCharsets.UTF_8));
      log.seek(0);
      trial.data.beforeOpenForWriting(file);
      assertFalse(trial.data.copyFilesInUse(Instant.EPOCH));
      log.write(7);
    }

    assertEquals(4096, trial.data.dropUnsynced(Optional.empty()).bytes());
  }

  @Test
  void takes_overwritten_pages_anywhere_in_a_sparse_file_and_whatever_the_time_of_a_mapped_one()
      throws IOException {
    Trial trial = new Trial(root, PowerLossRule.LINUX);
    Path file = trial.folder.resolve("a");
    try (RandomAccessFile table = new RandomAccessFile(file.toFile(), "rw")) {
      table.setLength(8L << 30);
      trial.data.beforeMapShared(file);
      trial.data.sync(file, file, false);
      assertTrue(trial.data.copyFilesInUse(Instant.parse("2999-01-01T00:00:00Z")));
      table.seek(7L << 30);
      table.write(7);
    }

    assertEquals(4096, trial.data.dropUnsynced(Optional.empty()).bytes());
  }

  @ParameterizedTest
  @EnumSource
  void leaves_the_names_of_one_instant_and_whole_pages_unless_it_says_that_only_posix_allows_it(
      PowerLossRule rule) throws IOException {
    int onlyPosix = 0;
    for (int seed = 0; seed < 200; seed++) {
      Trial trial = trial(rule, seed);
      if (trial.data.dropUnsynced(Optional.of(new SplittableRandom(seed))).isPosixOnly()) {
        onlyPosix++;
        continue;
      }
      Map<String, String> found = new TreeMap<>();
      for (String name : NAMES) {
        trial.found(name).ifPresent(text -> found.put(name, text));
      }
      assertTrue(
          trial.unsyncedNames.stream().anyMatch(names -> explains(names, found)), "seed " + seed);
    }
    assertEquals(rule == PowerLossRule.POSIX, onlyPosix > 0);
  }

  private static boolean explains(Map<String, Content> names, Map<String, String> found) {
    return names.keySet().equals(found.keySet())
        && names.entrySet().stream()
            .allMatch(file -> {
              String text = found.getOrDefault(file.getKey(), "");
              return List.of(file.getValue().synced, file.getValue().written).contains(text)
                  || text.length() % 4096 == 0;
            });
  }

  @Test
  void keeps_synchronous_appends_of_two_threads_that_both_saw_the_old_size() throws IOException {
    Trial trial = new Trial(root, PowerLossRule.LINUX);
    Path file = Files.createFile(trial.folder.resolve("a"));
    trial.data.beforeSynchronousWrite(
        file, new UnsyncedData.Write(1, OptionalLong.empty(), 2, true));
    trial.data.beforeSynchronousWrite(
        file, new UnsyncedData.Write(2, OptionalLong.empty(), 3, true));
    trial.data.copyFilesInUse(Instant.EPOCH);
    Files.writeString(file, "11222 plain");
    UnsyncedData.Loss unused = trial.data.dropUnsynced(Optional.empty());

    assertEquals("11222", Files.readString(file));
  }

  @ParameterizedTest
  @CsvSource({"LINUX, 2999, true", "LINUX, 2000, false", "POSIX, 2999, false"})
  void keeps_what_linux_would_have_written_back(PowerLossRule rule, int untilYear, boolean survives)
      throws IOException {
    Trial trial = new Trial(root, rule);
    trial.data.beforeCreate(trial.folder.resolve("a"));
    Files.writeString(trial.folder.resolve("a"), "old");
    trial.data.writeBack(Instant.parse(untilYear + "-01-01T00:00:00Z"));
    UnsyncedData.Loss unused = trial.data.dropUnsynced(Optional.empty());

    assertEquals(survives ? Optional.of("old") : Optional.empty(), trial.found("a"));
  }
}
