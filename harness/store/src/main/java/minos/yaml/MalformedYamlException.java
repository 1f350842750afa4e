package minos.yaml;

/** A YAML file has a mistake; the message is one line with file, line, mistake and advice. */
public final class MalformedYamlException extends IllegalArgumentException {
  public MalformedYamlException(String file, int line, String problem) {
    super(file + ":" + line + ": " + problem);
  }
}
