package minos.docker.image;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("libfaketime changes the clocks of")
class ImageProgramTest {
  @ParameterizedTest(name = "{0}: {2}")
  @CsvSource({
    "a C program,          ELF.../lib64/ld-linux-x86-64.so.2,                    yes",
    "a script,             '#!/bin/sh',                                          yes",
    "a Go program,         ELF.../lib64/ld-linux-x86-64.so.2...\u00ff Go buildinf:,  Go",
    "a program with musl,  ELF.../lib/ld-musl-x86_64.so.1,                       musl",
    "MongoDB,              ELF.../lib64/ld-linux-x86-64.so.2...tcmalloc_internal, TCMalloc",
    "a static program,     ELF...,                                               statically",
  })
  void programs(String name, String content, String expected) {
    String why = ImageProgram.whyNoFaketime(content.replace("ELF", "\u007fELF")).orElse("yes");

    assertEquals(expected, why.contains(expected) ? expected : why);
  }

  @Test
  void the_program_that_the_script_of_an_entry_point_gets() {
    Map<String, String> files =
        Map.of("entry.sh", "#!/bin/sh", "mongod", "\u007fELF mongod", "java", "\u007fELF java");
    Function<String, Optional<String>> read = name -> Optional.ofNullable(files.get(name));

    assertEquals(
        read.apply("mongod"), ImageProgram.serverExecutable(List.of("entry.sh", "mongod"), read));
    assertEquals(
        read.apply("java"), ImageProgram.serverExecutable(List.of("java", "mongod"), read));
    assertEquals(
        Optional.empty(), ImageProgram.serverExecutable(List.of("entry.sh", "--port"), read));
  }
}
