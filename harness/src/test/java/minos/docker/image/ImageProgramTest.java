package minos.docker.image;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.DisplayName;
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
    "a static program,     ELF...,                                               statically",
  })
  void programs(String name, String content, String expected) {
    String why = ImageProgram.obstacle(content.replace("ELF", "\u007fELF")).orElse("yes");

    assertEquals(expected, why.contains(expected) ? expected : why);
  }
}
