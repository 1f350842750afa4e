package minos;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import com.tngtech.archunit.lang.ArchRule;
import java.util.ArrayList;
import java.util.List;

/** Module boundaries within each Maven module: which package may import which. */
@ArchTag("long")
@AnalyzeClasses(packages = "minos", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
  /** Here, so that the classes are read only once. */
  @ArchTest static final ArchTests libraries = ArchTests.in(LibraryRules.class);

  @ArchTest
  void history_text_and_time_import_nothing_of_minos(JavaClasses code) {
    only("history").mayImport().check(code);
    only("text").mayImport().check(code);
    only("schema").mayImport().check(code);
    only("time").mayImport().check(code);
    only("local").mayImport().check(code);
    only("json").mayImport().check(code);
    only("untested").mayImport().check(code);
    only("sighting").mayImport().check(code);
    only("secret").mayImport("text").check(code);
    only("lineage").mayImport("run", "check", "fault", "history").check(code);
    only("outcome").mayImport("check", "history", "text").check(code);
    only("log").mayImport("time").check(code);
  }

  @ArchTest
  void models_and_generators_know_histories_only(JavaClasses code) {
    only("model").mayImport("history").check(code);
    only("generate").mayImport("history").check(code);
  }

  @ArchTest
  void checkers_know_models_and_histories(JavaClasses code) {
    only("check").mayImport("model", "history", "local").check(code);
    only("recorded").mayImport("check", "model", "history", "text").check(code);
    only("library")
        .mayImport("recorded", "text", "check", "model", "history", "report.picture")
        .check(code);
  }

  @ArchTest
  void the_ports_of_a_cluster_know_neither_containers_nor_simulation(JavaClasses code) {
    only("cluster").mayImport("history", "text", "time").check(code);
  }

  @ArchTest
  void faults_know_the_ports_of_a_cluster(JavaClasses code) {
    only("fault").mayImport("cluster", "generate", "history", "text", "time").check(code);
  }

  @ArchTest
  void worlds_know_the_ports_and_not_each_other(JavaClasses code) {
    only("host").mayImport("cluster", "history", "local", "text", "time").check(code);
    only("docker").mayImport("host", "cluster", "history", "local", "text", "time").check(code);
    only("ssh").mayImport("host", "cluster", "local", "text", "time").check(code);
    only("kubernetes").mayImport("host", "cluster", "local", "text", "time").check(code);
    only("disk").mayImport().check(code);
    only("sim").mayImport("disk", "link", "cluster", "history", "time").check(code);
    only("process")
        .mayImport("host", "local", "link", "cluster", "history", "text", "time")
        .check(code);
    only("link").mayImport("cluster").check(code);
    only("testcontainers")
        .mayImport("store", "docker", "host", "cluster", "history", "time")
        .check(code);
    only("external")
        .mayImport("run", "check", "model", "generate", "cluster", "history", "local", "text")
        .check(code);
    only("store")
        .mayImport(
            "docker",
            "ssh",
            "kubernetes",
            "process",
            "host",
            "quarantine",
            "external",
            "run",
            "generate",
            "fault",
            "check",
            "cluster",
            "history",
            "yaml",
            "local",
            "text",
            "time")
        .check(code);
  }

  @ArchTest
  void a_run_knows_generators_faults_clusters_and_checkers(JavaClasses code) {
    only("run")
        .mayImport(
            "generate", "fault", "cluster", "check", "model", "history", "local", "time", "text")
        .check(code);
  }

  @ArchTest
  void a_hunt_runs_and_counts_and_keeps_nothing(JavaClasses code) {
    only("hunt")
        .mayImport("run", "check", "generate", "fault", "cluster", "history", "schema", "time")
        .check(code);
  }

  @ArchTest
  void shrinking_runs_again_and_keeps_nothing(JavaClasses code) {
    only("shrink")
        .mayImport(
            "hunt", "run", "check", "model", "generate", "fault", "cluster", "history", "time")
        .check(code);
  }

  @ArchTest
  void results_keep_runs_and_reports_read_results(JavaClasses code) {
    only("results")
        .mayImport(
            "run",
            "check",
            "model",
            "generate",
            "fault",
            "cluster",
            "history",
            "schema",
            "local",
            "text",
            "time")
        .check(code);
    only("execution")
        .mayImport(
            "lineage", "results", "run", "check", "model", "fault", "cluster", "history", "local",
            "text", "time")
        .check(code);
    only("trace").mayImport("run", "cluster", "fault", "history", "time").check(code);
    only("report")
        .mayImport(
            "trace", "results", "run", "check", "model", "fault", "cluster", "history", "schema",
            "local", "text", "time")
        .check(code);
  }

  @ArchTest
  void who_shows_results_in_a_browser_neither_runs_nor_judges(JavaClasses code) {
    only("serve").mayImport("report", "results", "schema", "suite", "text", "time").check(code);
    noClasses()
        .that()
        .resideOutsideOfPackages("minos.serve", "minos.node..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("com.sun.net.httpserver..")
        .because("one package of the harness listens")
        .check(code);
  }

  @ArchTest
  void a_suite_plans_and_counts_and_does_nothing_itself(JavaClasses code) {
    only("quarantine").mayImport("yaml").check(code);
    only("suite")
        .mayImport(
            "quarantine",
            "report.html.markup",
            "results",
            "hunt",
            "fault",
            "generate",
            "run",
            "yaml",
            "check",
            "local",
            "schema",
            "text",
            "time")
        .check(code);
    only("yaml").mayImport().check(code);
    noClasses()
        .that()
        .resideInAPackage("minos.suite..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("java.nio.file..", "java.net..")
        .because("what a suite comes to must not hang on where it is computed")
        .check(code);
    noClasses()
        .that()
        .resideOutsideOfPackage("minos.yaml")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("org.snakeyaml..")
        .because("YAML is for people, and people want to be told the line")
        .check(code);
  }

  @ArchTest
  void the_larger_commands_use_the_shared_command_line_and_not_each_other(JavaClasses code) {
    String[] shared = {"minos.cli.options", "minos.cli.ci"};
    slices()
        .matching("minos.cli.(*)..")
        .should()
        .notDependOnEachOther()
        .ignoreDependency(resideInAPackage("minos.cli.."), resideInAnyPackage(shared))
        .check(code);
    noClasses()
        .that()
        .resideInAPackage("minos.cli")
        .and()
        .doNotHaveFullyQualifiedName("minos.cli.Main")
        .should()
        .dependOnClassesThat(resideInAPackage("minos.cli.*..").and(not(resideInAnyPackage(shared))))
        .because("only the entry point knows every command")
        .check(code);
  }

  @ArchTest
  void the_parts_of_faults_stores_and_runs_import_one_way(JavaClasses code) {
    for (String whole : List.of("fault", "host", "process", "run", "store")) {
      slices().matching("minos." + whole + ".(*)..").should().beFreeOfCycles().check(code);
    }
    noClasses()
        .that()
        .resideInAPackage("minos.store.adapter")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "minos.docker..", "minos.ssh", "minos.kubernetes", "minos.process.relay")
        .because("one adapter serves all worlds")
        .check(code);
  }

  @ArchTest
  static final ArchRule only_the_application_knows_its_commands =
      noClasses()
          .that()
          .resideOutsideOfPackage("minos.app..")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("minos.app..");

  @ArchTest
  static final ArchRule only_benchmarks_generate_hard_histories =
      noClasses()
          .that()
          .resideOutsideOfPackages("minos.check.hard", "minos.app.bench..")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("minos.check.hard")
          .because("the jar of minos-check lacks that package");

  @ArchTest
  void the_protocol_is_pure_and_alone(JavaClasses code) {
    only("raft").mayImport("bytes").check(code);
    only("bytes").mayImport().check(code);
    only("secure").mayImport().check(code);
    only("kv").mayImport("bytes", "raft").check(code);
    only("invariant").mayImport("bytes", "kv", "raft").check(code);
    only("wire").mayImport("bytes", "client", "kv", "raft").check(code);
    noClasses()
        .that()
        .resideInAPackage("minos.client")
        .should()
        .dependOnClassesThat(
            resideInAPackage("minos..")
                .and(not(resideInAnyPackage("minos.client", "minos.kv", "minos.raft"))))
        .because("the client's rules run unchanged over sockets and in the simulation")
        .check(code);
    noClasses()
        .that()
        .resideInAnyPackage("minos.raft..", "minos.kv..", "minos.client")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("java.io..", "java.net..", "java.nio.channels..", "java.nio.file..")
        .because("the protocol does no I/O: the driver carries its effects out")
        .check(code);
  }

  @ArchTest
  static final ArchRule no_cycles =
      slices()
          .matching("minos.(*)..")
          .should()
          .beFreeOfCycles()
          .ignoreDependency(resideInAPackage("minos.client.socket"), resideInAPackage("minos.wire"))
          .because("the client over sockets stands above the wire, the pure one below it");

  @ArchTest
  void the_parts_of_histories_checkers_and_reports_import_each_other_one_way(JavaClasses code) {
    JavaClasses parts =
        code.that(
            resideInAnyPackage(
                "minos.history..",
                "minos.check.anomaly..",
                "minos.check.special..",
                "minos.report..",
                "minos.cli.check.."));
    slices().matching("minos.(**)").should().beFreeOfCycles().check(parts);
  }

  @ArchTest
  void the_parts_of_the_checkers_stand_on_each_other_in_one_order(JavaClasses code) {
    List<String> order =
        List.of("proof", "calls", "search", "refute", "special", "linear", "online", "weaker");
    for (int part = 0; part < order.size() - 1; part++) {
      List<String> above = order.subList(part + 1, order.size());
      noClasses()
          .that()
          .resideInAPackage("minos.check." + order.get(part) + "..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              above.stream().map(one -> "minos.check." + one + "..").toArray(String[]::new))
          .because("a part of the checkers is understood without those that use it")
          .check(code);
    }
    noClasses()
        .that()
        .resideInAnyPackage("minos.check.anomaly..", "minos.check.aggregate")
        .should()
        .dependOnClassesThat(
            resideInAPackage("minos.check.*..")
                .and(
                    not(
                        resideInAnyPackage(
                            "minos.check.anomaly..",
                            "minos.check.aggregate..",
                            "minos.check.proof"))))
        .because("what is not about linearizability stands on the ports of checkers alone")
        .check(code);
    noClasses()
        .that()
        .resideInAPackage("minos.check.proof")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("minos.check", "minos.check.calls")
        .because("who checks a proof must not use what found it")
        .check(code);
    noClasses()
        .that()
        .resideInAPackage("minos.check")
        .should()
        .dependOnClassesThat(
            resideInAPackage("minos.check.*..").and(not(resideInAPackage("minos.check.proof"))))
        .because("what a checker is does not depend on any")
        .check(code);
  }

  private static Wall only(String name) {
    return new Wall(name);
  }

  private record Wall(String name) {
    ArchRule mayImport(String... others) {
      List<String> allowed =
          new ArrayList<>(
              List.of(
                  "minos." + name + "..",
                  "minos.json..",
                  "minos.log..",
                  "minos.untested..",
                  "minos.sighting..",
                  "minos.secret..",
                  "minos.outcome.."));
      for (String other : others) {
        allowed.add("minos." + other + "..");
      }
      return noClasses()
          .that()
          .resideInAPackage("minos." + name + "..")
          .should()
          .dependOnClassesThat(
              resideInAPackage("minos..")
                  .and(not(resideInAnyPackage(allowed.toArray(String[]::new)))))
          .because("imports point one way (ARCHITECTURE.md)");
    }
  }
}
