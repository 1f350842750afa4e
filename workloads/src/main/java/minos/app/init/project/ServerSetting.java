package minos.app.init.project;

/**
 * A setting that a server reads when it starts.
 *
 * @param name of an environment variable, or an option such as {@code --port}
 * @param value with a placeholder
 * @param place file and line that read it
 */
record ServerSetting(String name, SettingPurpose purpose, String value, String place) {
  boolean isOption() {
    return name.startsWith("-");
  }
}
