package minos.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The last error of a program")
@DisplayNameGeneration(ReplaceUnderscores.class)
class CrashReasonFinderTest {
  @Test
  void in_Python_stands_below_the_traceback() {
    assertEquals(
        "FileNotFoundError: [Errno 2] No such file or directory: 'x'",
        CrashReasonFinder.reasonIn(
            """
            ERROR: n2 does not answer
            Traceback (most recent call last):
              File "/store.py", line 1, in <module>
                open("x")
            FileNotFoundError: [Errno 2] No such file or directory: 'x'
            """));
  }

  @Test
  void in_Java_is_the_exception_with_its_last_cause() {
    assertEquals(
        "java.lang.IllegalStateException: cannot start | caused by java.net.BindException: in use",
        CrashReasonFinder.reasonIn(
            """
            listening soon
            Exception in thread "main" java.lang.IllegalStateException: cannot start
            \tat Store.main(Store.java:7)
            Caused by: java.io.IOException: no socket
            \tat Store.open(Store.java:17)
            \t... 1 more
            Caused by: java.net.BindException: in use
            \tat java.base/sun.nio.ch.Net.bind(Net.java:5)
            \t... 3 more
            Heap
             def new generation   total 9216K, used 1012K
            """));
  }

  @Test
  void in_Node_stands_above_the_stack() {
    assertEquals(
        "Error: Cannot find module './x'",
        CrashReasonFinder.reasonIn(
            """
            node:internal/modules/cjs/loader:1210
              throw err;
              ^

            Error: Cannot find module './x'
            Require stack:
            - /store.js
                at Module._load (node:internal/modules/cjs/loader:1051:27) {
              code: 'MODULE_NOT_FOUND',
              requireStack: [ '/store.js' ]
            }

            Node.js v20.20.2
            """));
  }

  @Test
  void in_Go_stands_above_the_goroutines() {
    assertEquals(
        "panic: index out of range [5] with length 3",
        CrashReasonFinder.reasonIn(
            """
            panic: index out of range [5] with length 3

            goroutine 1 [running]:
            main.main()
            \t/store.go:8 +0x1d
            exit status 2
            """));
  }

  @Test
  void in_Rust_has_its_place_and_its_reason() {
    assertEquals(
        "thread 'main' panicked at src/main.rs:4:5: disk full",
        CrashReasonFinder.reasonIn(
            """
            thread 'main' panicked at src/main.rs:4:5:
            disk full
            note: run with `RUST_BACKTRACE=1` environment variable to display a backtrace
            """));
  }

  @Test
  void is_not_an_exception_that_the_program_has_survived() {
    assertEquals(
        "retrying | FATAL: log is corrupt at 17 | bye",
        CrashReasonFinder.reasonIn(
            """
            java.io.IOException: connection reset
            \tat Store.read(Store.java:7)
            retrying
            FATAL: log is corrupt at 17
            bye
            """));
  }

  @Test
  void is_found_in_any_long_output() {
    for (String line : List.of("\n", " \n", "\tat x\n", "Caused by: x\n", "goroutine 1\n", "x\n")) {
      for (String start :
          List.of("Traceback (most recent call last):\n", "XError\n", "panic: x\n")) {
        assertTrue(
            CrashReasonFinder.reasonIn((start + line.repeat(8000)).repeat(2)).length() < 2000);
      }
    }
  }

  @Test
  void has_a_repeated_line_once_where_it_came_last() {
    assertEquals("up | ends", CrashReasonFinder.reasonIn("ends\nup\nends\n"));
  }
}
