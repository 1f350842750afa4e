package minos.gallery.fetch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import minos.cluster.StartProgress;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The clients of the registries are scripts here, first on the path. */
@DisplayName("The cache of fetched stores")
@DisplayNameGeneration(ReplaceUnderscores.class)
class StoreCacheTest {
  private static final StorePackages DEBIAN =
      new StorePackages(List.of("kv"), "bookworm", "1.0", List.of(), List.of(), List.of());
  private static final StorePackages NPM =
      new StorePackages(List.of(), "", "2.0", List.of(), List.of("kv@2.0.0"), List.of());
  private static final StorePackages CONDA =
      new StorePackages(List.of(), "", "3.0", List.of(), List.of(), List.of("kv=3.0.0"));

  /** Offers kv 1.0 and unpacks a program that prints its first argument. */
  private static final String APT =
      """
      case "$*" in
        *--print-uris*) echo "'http://mirror/debian/dists/trixie/InRelease' mirror 0" ;;
        *--simulate*) echo 'Inst kv (1:1.0-2+b1 Debian:12 [amd64])' ;;
        *download*) touch kv.deb ;;
      esac
      """;

  private static final String DPKG =
      """
      mkdir -p "$3/usr/bin"
      printf '#!/bin/sh\\necho "kv $1"\\n' >"$3/usr/bin/kv"
      chmod +x "$3/usr/bin/kv"
      """;

  /** Creates an environment whose program prints the arguments, the path of its folder included. */
  private static final String MICROMAMBA =
      """
      for word; do test "$word" = "${word#--prefix=}" || prefix=${word#--prefix=}; done
      mkdir -p "$prefix/bin"
      printf "#!/bin/sh\\necho $*\\n" >"$prefix/bin/kv"
      chmod +x "$prefix/bin/kv"
      """;

  @TempDir private Path folder;
  private Path clients = Path.of("");
  private Path files = Path.of("");

  @BeforeEach
  void create_folders() throws IOException {
    clients = Files.createDirectory(folder.resolve("clients"));
    files = Files.createDirectory(folder.resolve("files"));
    Files.writeString(files.resolve("kv.yaml"), "command: kv");
  }

  @Test
  void unpacks_a_Debian_package_and_makes_its_programs_available() throws Exception {
    client("apt-get", APT);
    client("dpkg-deb", DPKG);

    Path store = provide(DEBIAN);

    assertEquals("command: kv", Files.readString(store.resolve("kv.yaml")));
    assertEquals("kv 7\n", output(store.resolve(".minos/bin/kv").toString(), "7"));
  }

  @Test
  void leaves_a_conda_environment_where_it_was_created() throws Exception {
    client("micromamba", MICROMAMBA);

    Path store = provide(CONDA);

    assertEquals(
        "create --yes --no-pin --override-channels --channel=conda-forge --prefix=%s kv==3.0.0\n"
            .formatted(store.resolve("root/usr")),
        output(store.resolve(".minos/bin/kv").toString()));
  }

  @Test
  void uses_another_client_of_conda_if_micromamba_is_missing() throws Exception {
    StoreCache cache = new StoreCache(folder.resolve("cache"), clients.toString());
    assertEquals(
        Optional.of(
            "micromamba is missing: install micromamba, mamba or conda"
                + " (https://mamba.readthedocs.io)"),
        cache.unavailableReason("kv", CONDA));

    client("conda", MICROMAMBA);

    assertEquals(Optional.empty(), cache.unavailableReason("kv", CONDA));
  }

  @Test
  void compiles_a_server_in_Java_with_the_sources_that_all_use() throws Exception {
    client("npm", "mkdir node_modules");
    client("javac", "mkdir lib && for word; do echo \"$word\" >>lib/compiled; done");
    Files.writeString(files.resolve("KvServer.java"), "class KvServer {}");
    Path shared = Files.createDirectory(folder.resolve("java"));
    Files.writeString(shared.resolve("Http.java"), "class Http {}");

    Path store = provide(NPM);

    List<String> words = Files.readAllLines(store.resolve("lib/compiled"));
    assertEquals(
        List.of("Http.java", "KvServer.java"), words.subList(words.size() - 2, words.size()));
  }

  @Test
  void needs_no_registry_for_a_store_that_it_has() throws Exception {
    client("npm", "mkdir node_modules && echo 1 >node_modules/kv.js");
    Path first = provide(NPM);
    client("npm", "echo 'npm ERR! network' && exit 1");
    Files.writeString(files.resolve("kv.yaml"), "command: changed");

    Path second = provide(NPM);

    assertEquals(first, second);
    assertEquals("command: changed", Files.readString(second.resolve("kv.yaml")));
  }

  @Test
  void says_why_a_registry_failed_and_keeps_nothing() throws Exception {
    client("npm", "touch half; echo ok; echo 'npm ERR! cannot reach the registry'; exit 1");

    assertEquals("npm failed: npm ERR! cannot reach the registry", failure(NPM));

    client("npm", "test ! -e half && mkdir node_modules");
    assertTrue(Files.isDirectory(provide(NPM).resolve("node_modules")));
  }

  @Test
  void names_the_cause_of_a_long_error_message() throws Exception {
    client(
        "npm",
        """
        echo 'npm error code EAI_AGAIN'
        echo 'npm error request to https://registry failed, reason: getaddrinfo EAI_AGAIN registry'
        exit 1
        """);
    assertEquals(
        "npm failed: npm error request to https://registry failed, reason: getaddrinfo EAI_AGAIN"
            + " registry",
        failure(NPM));

    client(
        "mvn",
        """
        echo '[ERROR] Failed to execute goal on project store: Could not resolve dependencies for project minos:store:pom:1: Failed to collect dependencies at org:kv:jar:1.0: Could not transfer org:kv:pom:1.0 from central: Unknown host repo -> [Help 1]'
        exit 1
        """);
    assertEquals(
        "mvn failed: Could not resolve dependencies for project minos:store:pom:1: Failed to"
            + " collect dependencies at org:kv:jar:1.0: Could not transfer org:kv:pom:1.0 from"
            + " central: Unknown host repo",
        failure(
            new StorePackages(List.of(), "", "1.0", List.of("org:kv:1.0"), List.of(), List.of())));
  }

  @Test
  void names_the_package_that_conda_lacks() throws Exception {
    client(
        "micromamba",
        """
        echo 'error    libmamba Could not solve for environment specs'
        echo '    The following package could not be installed'
        echo '    └─ kv ==3.0.0 * does not exist (perhaps a typo or a missing channel).'
        echo 'critical libmamba Could not solve for environment specs'
        exit 1
        """);
    assertEquals(
        "micromamba failed: kv ==3.0.0 * does not exist (perhaps a typo or a missing channel).",
        failure(CONDA));

    client(
        "micromamba",
        """
        echo 'critical libmamba Multiple errors occurred:'
        echo '    Download error (7) Could not connect to server'
        echo '    Subdir not loaded!'
        exit 1
        """);
    assertEquals(
        "micromamba failed: critical libmamba Multiple errors occurred: Download error (7) Could"
            + " not connect to server",
        failure(CONDA));
  }

  @Test
  void shows_which_files_it_fetches_and_no_other_output() throws Exception {
    client(
        "apt-get",
        "echo 'Get:7 http://mirror/debian bookworm/main amd64 kv amd64 1:1.0-2 [9 kB]'\n" + APT);
    client("dpkg-deb", DPKG);
    client(
        "mvn",
        """
        echo 'WARNING: A terminally deprecated method has been called'
        printf '[\\033[1;34mINFO\\033[m] Downloading from central: http://mirror/org/kv/1.0/kv-1.0.jar\\n'
        """);
    List<String> shown = new ArrayList<>();

    cache()
        .ensureFetched(
            "kv",
            new StorePackages(
                List.of("kv"), "bookworm", "1.0", List.of("org:kv:1.0"), List.of(), List.of()),
            files,
            (step, detail) -> shown.add(detail));

    assertEquals(
        Set.of("", "kv amd64 1:1.0-2 [9 kB]", "kv-1.0.jar"), Set.copyOf(shown), shown::toString);
  }

  @Test
  void refuses_a_file_that_was_changed() throws Exception {
    client("npm", "mkdir node_modules && echo 1 >node_modules/kv.js");
    Path store = provide(NPM);
    Path changed = store.resolve("node_modules/kv.js");
    Files.writeString(changed, "2\n");

    assertEquals(
        "%s is not as it was fetched (wrong checksum); delete %s to fetch it again"
            .formatted(changed, store),
        failure(NPM));
  }

  @Test
  void names_a_missing_client_and_how_to_install_it() {
    StoreCache cache = new StoreCache(folder.resolve("cache"), clients.toString());

    assertEquals(
        Optional.of("npm is missing: install Node.js (Debian: apt-get install npm)"),
        cache.unavailableReason("kv", NPM));
    assertEquals(
        Optional.of(
            "apt-get is missing: this store needs a machine with Debian, or a container with it"),
        cache.unavailableReason("kv", DEBIAN));
  }

  @Test
  void refuses_another_version_than_the_one_with_the_bug() throws Exception {
    client("apt-get", APT.replace("1:1.0-2+b1", "1:1.01-1"));
    client("dpkg-deb", DPKG);

    assertEquals("Debian bookworm has version 1.01-1 of kv, not 1.0 any more", failure(DEBIAN));
    assertFalse(hasFolder("1.0"));
  }

  @ParameterizedTest(name = "kv and {0}")
  @ValueSource(strings = {"kv", "other"})
  void lets_one_thread_at_a_time_use_a_store_and_the_lists_of_apt(String second) throws Exception {
    String exclusive =
        """
        mkdir "$0.busy" || exit 1
        sleep 0.05
        rmdir "$0.busy"
        """;
    client("apt-get", exclusive + APT);
    client("dpkg-deb", DPKG);
    List<Callable<Path>> fetches =
        List.of(
            () -> provide(DEBIAN),
            () -> cache().ensureFetched(second, DEBIAN, files, StartProgress.NONE));

    try (ExecutorService threads = Executors.newFixedThreadPool(fetches.size())) {
      for (Future<Path> store : threads.invokeAll(fetches)) {
        assertTrue(Files.exists(store.get().resolve(".minos/bin/kv")));
      }
    }
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "by its origin  | http://vendor/debian/ | http://mirror/a/      | true  | sid",
        "by its updates | http://vendor/debian/ | http://mirror/a/      | false | trixie-updates",
        "by its folder  | http://vendor/deb/    | http://mirror/debian/ | false | sid"
      })
  void tells_the_mirror_of_Debian_from_a_source_of_a_vendor(
      String how, String vendor, String debian, boolean hasLists, String secondSuite)
      throws Exception {
    String sources =
        """
        case "$*" in
          *--print-uris*)
            echo "'%1$sdists/bookworm/InRelease' vendor 0"
            echo "'%2$sdists/trixie/InRelease' mirror 0"
            echo "'%2$sdists/%3$s/InRelease' mirror 0"
            exit ;;
          *indextargets*) if %4$s; then echo '%1$s Vendor'; echo '%2$s Debian'; fi ;;
        esac
        """
            .formatted(vendor, debian, secondSuite, hasLists);
    client("apt-get", sources + APT);
    client("dpkg-deb", DPKG);

    Path unused = provide(DEBIAN);

    String used = Files.readString(folder.resolve("apt/bookworm/sources.list"));
    assertTrue(used.endsWith(" " + debian + " bookworm main\n"), how + ": " + used);
  }

  private boolean hasFolder(String version) throws IOException {
    try (Stream<Path> stores = Files.list(folder.resolve("cache/kv"))) {
      return stores.anyMatch(
          store -> store.getFileName().toString().matches(version + "-[0-9a-f]{6}"));
    }
  }

  private void client(String name, String script) throws IOException {
    Path file = clients.resolve(name);
    Files.writeString(file, "#!/bin/sh\n" + script);
    assertTrue(file.toFile().setExecutable(true));
  }

  private StoreCache cache() {
    return new StoreCache(folder.resolve("cache"), clients + ":/usr/bin:/bin");
  }

  private Path provide(StorePackages packages) throws PackagesUnavailableException {
    return cache().ensureFetched("kv", packages, files, StartProgress.NONE);
  }

  private String failure(StorePackages packages) {
    return String.valueOf(
        assertThrows(PackagesUnavailableException.class, () -> provide(packages)).getMessage());
  }

  private static String output(String... words) throws IOException {
    Process process = new ProcessBuilder(words).start();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }
}
