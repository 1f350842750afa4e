package minos;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.time.Duration;
import java.time.Instant;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.NullMarked;
import tools.jackson.databind.ObjectMapper;

/** Which package may use a library, or a part of the JDK that has side effects. */
class LibraryRules {

  @ArchTest
  static final ArchRule one_package_creates_processes_and_one_the_mapper =
      noClasses()
          .that()
          .resideOutsideOfPackages("minos.local", "minos.json", "minos.node..")
          .should()
          .callConstructorWhere(
              target(
                  owner(assignableTo(ProcessBuilder.class).or(assignableTo(ObjectMapper.class)))));

  @ArchTest
  static final ArchRule only_time_and_the_node_read_clocks_sleep_or_make_unseeded_chance =
      noClasses()
          .that()
          .resideOutsideOfPackages(
              "minos.time..", "minos.node..", "minos.client.socket..", "minos.library")
          .should()
          .callMethod(System.class, "nanoTime")
          .orShould()
          .callMethod(System.class, "currentTimeMillis")
          .orShould()
          .callMethod(Instant.class, "now")
          .orShould()
          .callMethod(Thread.class, "sleep", long.class)
          .orShould()
          .callMethod(Thread.class, "sleep", Duration.class)
          .orShould()
          .callMethod(Math.class, "random")
          .orShould()
          .callMethod(UUID.class, "randomUUID")
          .orShould()
          .callMethod(ThreadLocalRandom.class, "current")
          .orShould()
          .callConstructor(Random.class)
          .because("one seed must give one run");

  @ArchTest
  static final ArchRule only_the_log_sees_SLF4J =
      noClasses()
          .that()
          .resideOutsideOfPackage("minos.log")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("org.slf4j..")
          .because("minos.log must not depend on the back end of a user's project; use MinosLog");

  @ArchTest
  static final ArchRule one_package_sees_gRPC =
      noClasses()
          .that()
          .resideOutsideOfPackage("minos.store.grpc")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("io.grpc..", "com.google..", "com.squareup..")
          .because("other stores must not load these libraries");

  @ArchTest
  static final ArchRule only_docker_sees_containers =
      noClasses()
          .that()
          .resideOutsideOfPackages("minos.docker..", "minos.testcontainers")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("org.testcontainers..", "com.github.dockerjava..")
          .because("everything else must run where there is no engine");

  @ArchTest
  static final ArchRule only_the_bridge_to_Knossos_sees_Clojure =
      noClasses()
          .that()
          .resideOutsideOfPackage("minos.check.knossos")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("clojure..", "knossos..")
          .because("Clojure is there only beside Knossos, in a JVM of its own");

  @ArchTest
  static final ArchRule only_the_extension_sees_JUnit =
      noClasses()
          .that()
          .resideOutsideOfPackage("minos.junit")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("org.junit..")
          .because("Minos runs where there is none");

  @ArchTest
  static final ArchRule only_the_shell_sees_the_keyboard =
      noClasses()
          .that()
          .resideOutsideOfPackage("minos.app.shell")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("org.jline..")
          .because("commands must work from a pipe as well");

  @ArchTest
  static final ArchRule only_the_command_line_prints =
      noClasses()
          .that()
          .resideOutsideOfPackages("minos.cli..", "minos.node..")
          .and()
          // The other side of the bridge: its output is what Minos reads.
          .doNotHaveFullyQualifiedName("minos.check.knossos.KnossosMain")
          .should()
          .accessField(System.class, "out")
          .orShould()
          .accessField(System.class, "err")
          .because("a library does not write to its host's terminal");

  @ArchTest
  static final ArchRule every_package_says_what_may_be_null =
      classes()
          .that()
          .haveSimpleName("package-info")
          .should()
          .beAnnotatedWith(NullMarked.class)
          .because("NullAway checks only what is marked");

  @ArchTest
  static final ArchRule histories_in_memory_are_checked_without_Jackson =
      noClasses()
          .that()
          .resideInAnyPackage(
              "minos.check..", "minos.model..", "minos.report.picture..", "minos.library..")
          .and()
          .resideOutsideOfPackage("minos.check.knossos..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("com.fasterxml..", "tools.jackson..", "minos.history.write..");
}
