package minos.store.parse;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.fault.CustomFaultType;
import minos.store.description.FaultCommand;
import minos.store.request.Placeholders;
import minos.store.request.TextTemplate;
import minos.yaml.YamlFields;
import minos.yaml.YamlNode;

/**
 * Parses the faults that a store description defines; each is a command, or a mapping with {@code
 * command} and optionally {@code proof}, {@code heal} and {@code crashes}.
 */
record FaultCommandParser(YamlFields root, List<String> knownPlaceholders) {
  static final String KEY = "faults";

  private static final String COMMAND = "command";

  /** The faults by name, in the order of the file. */
  Map<String, FaultCommand> faults() {
    Map<String, FaultCommand> faults = new LinkedHashMap<>();
    if (!root.has(KEY)) {
      return faults;
    }
    YamlFields section = root.section(KEY);
    for (String name : section.keys()) {
      Optional<String> nameError = CustomFaultType.whyInvalid(name);
      if (nameError.isPresent()) {
        throw section.error(name, nameError.get() + "; use another name for this fault");
      }
      faults.put(name, fault(section, name));
    }
    return faults;
  }

  private FaultCommand fault(YamlFields section, String name) {
    if (section.node(name).orElseThrow() instanceof YamlNode.Scalar) {
      TextTemplate command =
          Placeholders.optionalTemplate(section, name, knownPlaceholders).orElseThrow();
      return new FaultCommand(
          command,
          /* proof= */ Optional.empty(),
          /* heal= */ Optional.empty(),
          /* mayCrashServer= */ false);
    }
    YamlFields fields = section.section(name);
    fields.requireKnownKeys(COMMAND, "proof", "heal", "crashes");
    // Called only for its error, which shows an example if the command is missing.
    String unused = fields.requiredString(COMMAND, /* example= */ "./ctl " + name + " {id}");
    return new FaultCommand(
        Placeholders.optionalTemplate(fields, COMMAND, knownPlaceholders).orElseThrow(),
        Placeholders.optionalTemplate(fields, "proof", knownPlaceholders),
        Placeholders.optionalTemplate(fields, "heal", knownPlaceholders),
        fields.flag("crashes"));
  }
}
