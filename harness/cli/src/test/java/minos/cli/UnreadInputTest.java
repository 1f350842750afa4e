package minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("minos check")
@DisplayNameGeneration(ReplaceUnderscores.class)
class UnreadInputTest {
  @TempDir private Path folder = Path.of(".");

  private Path write(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    return Files.writeString(folder.resolve(name), text);
  }

  private static void assertChecked(int exitCode, Path input, String... options) {
    TestCommandLine.Result result =
        TestCommandLine.withoutDocker()
            .run(
                Stream.concat(Stream.of("check", input.toString()), Stream.of(options))
                    .toArray(String[]::new));
    assertEquals(exitCode, result.code(), result::toString);
  }

  @Test
  void takes_the_outcome_from_the_named_field_and_a_zone_without_a_colon() throws IOException {
    Path file =
        write(
            "h.csv",
            """
            client,op,value,call,return,result
            0,write,5,2025-03-04T10:00:01+0000,2025-03-04T10:00:02+0000,ok
            0,write,6,2025-03-04T10:00:03+0000,2025-03-04T10:00:04+0000,fail
            0,read,5,2025-03-04T09:00:05-0100,2025-03-04T09:00:06-0100,ok
            """);
    assertChecked(ExitCode.VALID, file, "--fields", "type=result");
  }

  @Test
  void asks_before_it_splits_inputs_by_key_for_a_model_of_the_user() throws IOException {
    Path file =
        write(
            "h.json",
            """
            [{"Input": {"Op": "put", "Key": "x", "Value": 7}, "Call": 0, "Output": 1, "Return": 5},
             {"Input": {"Op": "put", "Key": "y", "Value": 8}, "Call": 20, "Output": 1, "Return": 25}]
            """);
    String onlyOnePut =
        "--model-program=sh "
            + write(
                "model.sh",
                """
                while read -r line; do
                  case $line in *'"state":null'*) echo '{"state": 1}' ;; *) echo '"impossible"' ;; esac
                done
                """);
    assertChecked(ExitCode.UNKNOWN, file, onlyOnePut);
    assertChecked(ExitCode.VALID, file, onlyOnePut, "--fields=key=Key");
    assertChecked(ExitCode.INVALID, file, onlyOnePut, "--fields=key=none");
  }

  @Test
  void takes_a_mapped_result_that_is_null_for_a_read_of_nothing() throws IOException {
    Path file =
        write(
            "h.csv",
            """
            process,type,f,value,res
            0,invoke,write,1,
            0,ok,write,1,
            0,invoke,read,1,
            0,ok,read,1,
            """);

    assertChecked(ExitCode.INVALID, file, "--fields", "result=res");
  }

  @Test
  void keeps_pairs_whole_on_request() throws IOException {
    Path file =
        write(
            "h.edn",
            """
            {:process 0, :type :invoke, :f :acquire, :value ["a" 5]} {:process 0, :type :ok, :f :acquire}
            {:process 1, :type :invoke, :f :acquire, :value ["b" 5]} {:process 1, :type :ok, :f :acquire}
            """);
    assertChecked(ExitCode.INVALID, file, "--model=mutex", "--fields=key=none");
  }

  @Test
  void does_not_pass_a_report_of_etcd_whose_watches_it_has_not_read() throws IOException {
    write(
        "client-1/operations.json",
        """
        {"Input": {"Type": "range", "Range": {"Start": "a"}}, "Call": 1, "Output": {"Range": {"Count": 0}, "Revision": 1}, "Return": 2}
        """);
    assertChecked(ExitCode.VALID, folder);
    write("client-2/watch.json", "{}");
    assertChecked(254, folder);
    assertChecked(ExitCode.VALID, folder, "--model=etcd");
  }
}
