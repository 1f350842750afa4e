package minos.yaml;

/** Thrown for an invalid YAML file. The message is one line: {@code file:line: problem; advice}. */
public final class MalformedYamlException extends IllegalArgumentException {
  public MalformedYamlException(String file, int line, String problem) {
    super(file + ":" + line + ": " + problem);
  }
}
