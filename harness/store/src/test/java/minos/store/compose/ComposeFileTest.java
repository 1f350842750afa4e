package minos.store.compose;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import minos.docker.image.ImageDefaults;
import minos.host.ServerFile;
import minos.yaml.MalformedYamlException;
import minos.yaml.YamlParser;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A compose file")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ComposeFileTest {
  private static final ImageDefaults IMAGE =
      new ImageDefaults(List.of("/entry"), List.of("serve"), List.of("/usual"));

  @TempDir private Path folder;

  @BeforeEach
  void write() throws IOException {
    Files.writeString(folder.resolve("store.env"), "LEVEL=debug # comment\nMODE='a b'\n");
    Files.writeString(folder.resolve(".env"), "MINOS_TEST_TAG=7.2\n");
    Files.writeString(folder.resolve("store.conf"), "x");
  }

  @Test
  void shares_keys_by_anchors_and_takes_variables_from_its_env_file() throws Exception {
    ComposeFile file =
        read(
            """
            x-node: &node
              image: redis:${MINOS_TEST_TAG}-${MINOS_TEST_NONE:-alpine}
              env_file: store.env
              environment: {MODE: own, PRICE: $$5}
            services:
              db1:
                <<: *node
                environment: [ID=1]
              db2:
                <<: *node
            """);

    ComposeService db1 = service(file, "db1");
    ComposeService db2 = service(file, "db2");

    assertEquals(Optional.of("redis:7.2-alpine"), db1.image().name());
    assertEquals(Map.of("LEVEL", "debug", "MODE", "a b", "ID", "1"), db1.program().environment());
    assertEquals(
        Map.of("LEVEL", "debug", "MODE", "own", "PRICE", "$5"), db2.program().environment());
  }

  @Test
  void shares_a_single_value_by_an_anchor() throws Exception {
    ComposeFile file =
        read(
            """
            x-image: &image redis:7.2
            services:
              db1: {image: *image}
            """);

    assertEquals(Optional.of("redis:7.2"), service(file, "db1").image().name());
  }

  @Test
  void resolves_variables_and_escapes_in_env_files_as_Compose_does() throws Exception {
    Files.writeString(folder.resolve(".env"), "MINOS_TEST_A=7\nMINOS_TEST_TAG=${MINOS_TEST_A}.2\n");
    Files.writeString(
        folder.resolve("store.env"),
        """
        # COMMENT=1
        export PLAIN=v$MINOS_TEST_TAG # comment
        DOUBLE="${PLAIN}\\t\\"\\$PLAIN\\\\" # comment
        SINGLE='${PLAIN}\\t\\''
        LINES="one
        two=2"
        COLON: a=b
        MINOS_TEST_A
        MINOS_TEST_NONE
        """);

    assertEquals(
        Map.of(
            "PLAIN", "v7.2",
            "DOUBLE", "v7.2\t\"$PLAIN\\",
            "SINGLE", "${PLAIN}\\t'",
            "LINES", "one\ntwo=2",
            "COLON", "a=b",
            "MINOS_TEST_A", "7"),
        container("env_file: store.env").service().program().environment());
  }

  @Test
  void leaves_the_values_of_a_raw_env_file_as_they_are() throws Exception {
    Files.writeString(folder.resolve("store.env"), "# A=1\nRAW=\"$MINOS_TEST_TAG\" # text\n");

    assertEquals(
        Map.of("RAW", "\"$MINOS_TEST_TAG\" # text"),
        container("env_file: [{path: store.env, format: raw}]").service().program().environment());
  }

  @Test
  void resolves_defaults_of_any_depth() throws Exception {
    ComposeService db =
        container("user: ${MINOS_TEST_A:-${MINOS_TEST_B:-${MINOS_TEST_C:-${MINOS_TEST_TAG}}}}!")
            .service();

    assertEquals(Optional.of("7.2!"), db.program().user());
  }

  @Test
  void names_ports_and_hosts_in_short_and_long_forms() throws Exception {
    ComposeService db =
        service(
            read(
                """
                services:
                  db:
                    image: store
                    hostname: first
                    ports: ["127.0.0.1:17000:7000/tcp", {target: 7001, published: 9}]
                    expose: [7002]
                    networks: {back: {aliases: [master]}, front: }
                """),
            "db");

    assertEquals(List.of(7000, 7001, 7002), db.network().ports());
    assertEquals(List.of("first", "db", "master"), db.network().hostNames());
  }

  @Test
  void replaces_the_command_of_the_image_as_compose_does() throws Exception {
    assertEquals(List.of("/entry", "serve"), command("restart: always"));
    assertEquals(List.of("/entry", "--port", "1 2"), command("command: --port '1 2'"));
    assertEquals(List.of("/other"), command("entrypoint: [/other]"));
  }

  @Test
  void keeps_data_in_all_its_volumes_and_mounts_files_of_the_host_read_only() throws Exception {
    ComposeContainer container =
        container("volumes: ['./store.conf:/etc/store.conf', 'logs:/logs', 'data:/var/lib/store']");

    Map<String, String> readOnly = container.readOnlyMounts(container.volumes(), List.of());

    assertEquals(List.of("/logs", "/var/lib/store", "/usual"), container.volumes());
    assertEquals(Map.of("/etc/store.conf", folder.resolve("store.conf").toString()), readOnly);
  }

  @Test
  void never_mounts_the_folder_with_the_data_of_the_user() throws Exception {
    ComposeContainer container = container("volumes: ['./data:/var/lib/store']");

    assertEquals(List.of("/var/lib/store", "/usual"), container.volumes());
    assertEquals(Map.of(), container.readOnlyMounts(container.volumes(), List.of()));
  }

  @Test
  void has_health_checks_and_says_what_is_not_applied() throws Exception {
    ComposeService db =
        container("healthcheck: {test: curl -f localhost || exit 1}\n    privileged: true")
            .service();

    assertEquals(
        List.of("/bin/sh", "-c", "curl -f localhost || exit 1"), db.startup().healthCheck());
    assertEquals(List.of("privileged"), db.ignoredKeys());
  }

  @Test
  void names_the_volumes_that_its_containers_would_share() throws Exception {
    ComposeFile file =
        read(
            """
            services:
              init: {image: a, volumes: ['certs:/out', './keys:/keys']}
              db1: {image: b, volumes: ['one:/data', 'one:/again', /cache, './store.conf:/conf']}
              db2: {image: b, volumes: ['two:/data', /cache, './store.conf:/conf', './keys:/keys:ro']}
              db3: {image: b, volumes: [{type: volume, source: certs, target: /certs}]}
              copies: {image: c, scale: 2, volumes: ['pool:/pool']}
              debug: {image: c, profiles: [debug], volumes: ['one:/data']}
            """);

    assertEquals(
        List.of(
            "sharing of the folder " + folder.resolve("keys"),
            "sharing of the volume certs",
            "sharing of the volume pool"),
        file.ignoredFeatures(file.startedServices(List.of())));
  }

  @Test
  void has_its_nodes_in_the_largest_group_with_the_same_image() throws Exception {
    ComposeFile file =
        read("services: {ui: {image: a}, db1: {image: b}, db2: {image: b}, job: {image: c}}");

    assertEquals(List.of("db1", "db2"), file.likelyNodes(List.of()));
  }

  @Test
  void that_needs_a_missing_variable_says_where() {
    MalformedYamlException refusal =
        assertThrows(
            MalformedYamlException.class,
            () -> read("services:\n  db:\n    image: ${MINOS_TEST_NONE:?set a tag}"));

    assertTrue(
        String.valueOf(refusal.getMessage())
            .endsWith("yml:3: needs the environment variable MINOS_TEST_NONE: set a tag"),
        refusal::toString);
  }

  @Test
  void whose_aliases_multiply_is_refused_before_they_are_expanded() {
    StringBuilder text = new StringBuilder("x-a0: &a0 [x, x, x, x, x, x, x, x, x]\n");
    for (int level = 1; level <= 17; level++) {
      text.append("x-a%1$d: &a%1$d [*a%2$d, *a%2$d]\n".formatted(level, level - 1));
    }
    text.append("services: {db: {image: store}}\n");

    MalformedYamlException refusal =
        assertThrows(MalformedYamlException.class, () -> read(text.toString()));

    assertEquals(
        folder.resolve("docker-compose.yml")
            + ":17: aliases (*a15) expand the file to more than 3 MiB; use fewer aliases inside"
            + " anchors",
        refusal.getMessage());
  }

  private ComposeFile read(String text) throws IOException, MalformedYamlException {
    return unresolved(Files.writeString(folder.resolve("docker-compose.yml"), text));
  }

  private static ComposeFile unresolved(Path file) throws IOException, MalformedYamlException {
    return ComposeFile.readWithoutCompose(
        file,
        YamlParser.readWithAliases(file.toString(), Files.readString(file), ""),
        Map.of(),
        new IOException("it is missing"));
  }

  @Test
  void gives_a_container_its_own_copies_of_the_files_that_it_may_write_to() throws Exception {
    ComposeContainer container =
        container("volumes: ['./store.conf:/etc/store.conf', './store.env:/etc/env:ro']");
    List<ServerFile> copies = container.filesToCopy(List.of());

    assertEquals(
        List.of(Path.of("/etc/store.conf")), copies.stream().map(ServerFile::path).toList());
    assertEquals(Set.of("/etc/env"), container.readOnlyMounts(List.of(), copies).keySet());
  }

  @Test
  void keeps_what_is_no_variable_and_leaves_out_variables_without_a_value() throws Exception {
    ComposeService db =
        container(
                "command: awk $1\n"
                    + "    environment: {MINOS_TEST_TAG: , MINOS_TEST_NONE: , EMPTY: ''}")
            .service();

    assertEquals(Optional.of(List.of("awk", "$1")), db.program().command());
    assertEquals(Map.of("MINOS_TEST_TAG", "7.2", "EMPTY", ""), db.program().environment());
  }

  @Test
  void names_what_only_Compose_can_apply() throws Exception {
    writeSeveralFiles();

    assertEquals(
        List.of("docker-compose.override.yml (it is missing)", "include (it is missing)"),
        read("include: [more.yml]\nservices: {db: {image: a}}").ignoredFeatures());
  }

  @Test
  void is_what_Compose_makes_of_it() throws Exception {
    assumeTrue(InstalledCompose.exists(), "needs Docker Compose");
    writeSeveralFiles();
    Path path =
        Files.writeString(
            folder.resolve("docker-compose.yml"),
            """
            include: [more.yml]
            services:
              db: {image: a, environment: {SYNC: always, PRICE: $$5, SIZE: "${SIZE}"}, deploy: {replicas: 3}, ports: ["1:7000"]}
              copy: {extends: db, ports: !reset [], depends_on: {init: {condition: service_completed_successfully}}}
              shell: {image: a, profiles: [debug]}
            """);

    ComposeFile file = ComposeFile.read(path, Map.of("SIZE", "9"));

    assertEquals(
        List.of("db", "copy", "init"),
        file.startedServices(List.of()).stream().map(ComposeService::name).toList());
    assertEquals(
        Map.of("SYNC", "never", "PRICE", "$5", "SIZE", "9"),
        service(file, "db").program().environment());
    assertEquals(3, service(file, "copy").startup().replicas());
    assertEquals(List.of(), service(file, "copy").network().ports());
    assertEquals(4, service(file, "copy").location().line());
    assertTrue(file.isAwaitedJob("init"));
    assertEquals(List.of(), file.ignoredFeatures(file.startedServices(List.of("debug"))));
  }

  private void writeSeveralFiles() throws IOException {
    Files.writeString(folder.resolve("more.yml"), "services: {init: {image: b}}");
    Files.writeString(
        folder.resolve("docker-compose.override.yml"),
        "services: {db: {environment: {SYNC: never}}}");
  }

  private static ComposeService service(ComposeFile file, String name) {
    return Optional.ofNullable(file.services().get(name)).orElseThrow();
  }

  private ComposeContainer container(String keys) throws IOException, MalformedYamlException {
    ComposeFile file = read("services:\n  db:\n    image: store\n    " + keys);
    return new ComposeContainer(service(file, "db"), IMAGE);
  }

  private List<String> command(String keys) throws IOException, MalformedYamlException {
    return container(keys).command();
  }
}
