package minos.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javax.tools.ToolProvider;
import minos.check.Validity;
import minos.history.History;
import minos.model.Call;
import minos.model.Model;
import minos.model.Models;
import minos.model.MultiRegister;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The checker as a library")
@DisplayNameGeneration(ReplaceUnderscores.class)
class LinearizabilityCheckTest {
  private static final Path PAGE = Path.of("../../docs/library.md");
  private static final Model<?> REGISTER = Models.named("register").orElseThrow();
  private static final TimedCall WRITE = TimedCall.ok(0, "write", 1, null, 0, 10);
  private static final String EXAMPLE =
      """
      import java.nio.file.*;
      import java.util.*;
      import minos.history.History;
      import minos.library.*;
      import minos.model.*;

      public class Example {
        public static void run(java.io.PrintWriter out, Path folder) throws Exception {
          PAGE
        }
      }
      """;

  @TempDir Path folder;

  @Test
  void runs_the_example_of_its_page_without_any_library() throws Exception {
    URL classes = Histories.class.getProtectionDomain().getCodeSource().getLocation();
    Path source =
        Files.writeString(folder.resolve("Example.java"), EXAMPLE.replace("PAGE", block("java")));
    assertEquals(
        0,
        ToolProvider.getSystemJavaCompiler()
            .run(
                null,
                null,
                null,
                "-proc:none",
                "-cp",
                Path.of(classes.toURI()).toString(),
                source.toString()));
    StringWriter printed = new StringWriter();

    try (URLClassLoader alone =
        new URLClassLoader(
            new URL[] {classes, folder.toUri().toURL()}, ClassLoader.getPlatformClassLoader())) {
      assertThrows(
          ClassNotFoundException.class, () -> alone.loadClass("tools.jackson.core.JsonParser"));
      alone
          .loadClass("Example")
          .getMethod("run", PrintWriter.class, Path.class)
          .invoke(null, new PrintWriter(printed), folder);
    }

    assertEquals(block("text"), printed.toString());
    String picture = Files.readString(folder.resolve("contradiction.svg"));
    assertTrue(picture.startsWith("<svg") && picture.contains("op ok refused"), picture);
  }

  private static String block(String language) throws IOException {
    return Files.readString(PAGE).split("```" + language + "\n", 2)[1].split("```", 2)[0];
  }

  @Test
  void orders_calls_by_their_times() {
    assertEquals(Validity.VALID, validity(TimedCall.ok(1, "read", null, null, 10, 20), WRITE));
    assertEquals(Validity.INVALID, validity(TimedCall.ok(1, "read", null, null, 11, 20), WRITE));
  }

  @Test
  void lets_an_unknown_call_take_effect_later() {
    assertEquals(
        Validity.VALID,
        validity(
            TimedCall.unknown(0, "write", 1, 0),
            TimedCall.ok(0, "read", null, null, 5, 6),
            TimedCall.ok(0, "read", null, 1, 7, 8)));
  }

  @Test
  void names_the_operations_of_the_object_that_is_wrong() {
    TimedCall read = TimedCall.ok(1, "read", null, null, 20, 30);
    LinearizabilityCheck check =
        LinearizabilityCheck.of(
            REGISTER, Histories.of(List.of(WRITE.onKey("x"), read.onKey("y"), read.onKey("x"))));

    assertEquals(
        List.of("write x", "read x"),
        check.contradiction().stream().map(one -> one.f() + " " + one.key()).toList());
  }

  @Test
  void does_not_pass_what_it_could_not_check() {
    Model<Long> broken =
        Model.of(
            "broken",
            () -> 0L,
            (state, call) -> Optional.of((Long) Objects.requireNonNull(call.result()) + 1));
    LinearizabilityCheck check = LinearizabilityCheck.of(broken, Histories.of(List.of(WRITE)));

    assertEquals(Validity.UNKNOWN, check.verdict().validity(), check.toString());
    assertEquals(Optional.empty(), check.picture());
    assertEquals(Validity.UNKNOWN, validity());
    assertEquals(Validity.UNKNOWN, validity(TimedCall.unknown(0, "write", 1, 0)));
    List<Object> step = List.of("w", "x", 1);
    TimedCall halfAnswered =
        TimedCall.ok(0, "txn", List.of(step, List.of("w", "y", 1)), List.of(step), 0, 1);
    assertEquals(Validity.UNKNOWN, validity(new MultiRegister(), halfAnswered));
    assertThrows(IllegalArgumentException.class, () -> TimedCall.unknown(-1, "write", 1, 0));
    assertThrows(
        IllegalArgumentException.class, () -> validity(TimedCall.ok(0, "write", 1, null, 5, 4)));
  }

  @Test
  void counts_a_refused_cas_as_failed_unless_the_model_is_of_the_user() {
    Model<?> builtIn = Models.named("cas-register").orElseThrow();
    Model<Long> neverRefuses =
        Model.of(
            "own",
            () -> 0L,
            (state, call) -> Optional.of(state).filter(same -> call.result() == null));
    TimedCall refused = TimedCall.ok(0, "cas", List.of(3, 2), false, 11, 12);
    TimedCall wronglyRefused = TimedCall.ok(0, "cas", List.of(1, 2), false, 11, 12);

    assertEquals(
        Validity.VALID,
        validity(builtIn, WRITE, refused, TimedCall.ok(0, "read", null, 1, 13, 14)));
    assertEquals(
        Validity.INVALID,
        validity(builtIn, WRITE, refused, TimedCall.ok(0, "read", null, 2, 13, 14)));
    assertEquals(Validity.INVALID, validity(builtIn, WRITE, wronglyRefused));
    assertEquals(Validity.INVALID, validity(neverRefuses, WRITE, refused));
  }

  @Test
  void reads_a_folder_of_Jepsen() throws IOException {
    Files.writeString(
        folder.resolve("history.edn"),
        """
        {:process 0 :type :invoke :f :read :value nil}
        {:process 0 :type :ok :f :read :value 3}
        {:process 0 :type :inv\
        """);
    List<String> warnings = new ArrayList<>();

    History history = Histories.read(folder, warnings::add);

    assertEquals(Validity.INVALID, LinearizabilityCheck.of(REGISTER, history).verdict().validity());
    assertEquals(1, warnings.size(), warnings.toString());
  }

  @Test
  void says_why_it_cannot_read_a_history() throws IOException {
    assertUnreadable(folder, "is not a Jepsen run folder");
    assertUnreadable(
        Files.writeString(folder.resolve("a.edn"), "{:process 0}\n{:process 1}\n"), "a.edn:1:");
    assertUnreadable(
        Files.writeString(folder.resolve("b.txt"), "w(1,1,0,0)\nr(1,1,1,1)\n"),
        "no order in real time");
  }

  private static void assertUnreadable(Path path, String why) {
    IOException refusal =
        assertThrows(IOException.class, () -> Histories.read(path, warning -> {}));
    assertTrue(String.valueOf(refusal.getMessage()).contains(why), refusal.getMessage());
  }

  private static Validity validity(TimedCall... calls) {
    return validity(REGISTER, calls);
  }

  private static Validity validity(Model<?> model, TimedCall... calls) {
    return LinearizabilityCheck.of(model, Histories.of(List.of(calls))).verdict().validity();
  }

  @Test
  void refuses_the_end_of_a_call_of_unknown_outcome_instead_of_ignoring_it() {
    Call write = new Call("write", 7, false, null);

    assertThrows(IllegalArgumentException.class, () -> new TimedCall(0, null, write, 0, 5));
  }
}
