package minos.app.init.project;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The settings, port and paths of a server that its source code shows.
 *
 * @param settings at most one for each purpose
 * @param port on which it listens, if that is fixed
 * @param keys path before a key in its HTTP interface, such as {@code /kv/}
 * @param putsKeys whether it has a handler for PUT requests
 * @param arguments placeholders for the arguments that it reads by position
 */
record SourceFindings(
    List<ServerSetting> settings,
    Optional<ProjectFileMatch> port,
    Optional<ProjectFileMatch> keys,
    boolean putsKeys,
    Optional<ProjectFileMatch> arguments) {

  /** Whether there is a setting with one of these purposes. */
  boolean has(SettingPurpose... purposes) {
    return settings.stream().anyMatch(it -> Set.of(purposes).contains(it.purpose()));
  }

  /** Whether a server gets the addresses of the others. */
  boolean hasPeers() {
    return has(SettingPurpose.OTHERS, SettingPurpose.MEMBERS)
        || arguments.filter(it -> it.text().matches(".*\\{(others|members).*")).isPresent();
  }
}
