package minos.gallery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import minos.cluster.KnownBug;
import minos.gallery.fetch.StorePackages;
import minos.text.ClosestMatch;
import minos.text.TextFiles;
import minos.yaml.MalformedYamlException;
import minos.yaml.YamlFields;
import minos.yaml.YamlParser;

/**
 * Parses the {@code gallery.yaml} next to a store's description. Errors include the line and a
 * suggested fix.
 */
record GalleryFileParser(YamlFields root, Path folder) {
  static final String FILE = "gallery.yaml";

  private static final String DESCRIPTION = "description";
  private static final String VERSION = "version";
  private static final String VERSIONS = "versions";
  private static final String RELEASE = "release";
  private static final String DEBIAN = "debian";
  private static final String MAVEN = "maven";
  private static final String NPM = "npm";
  private static final String CONDA = "conda";
  private static final String RUN = "run";
  private static final String CLEAN = "clean";
  private static final String ATTEMPTS = "attempts";
  private static final String NEEDS_CONTAINERS = "needs-containers";
  private static final String VARIABLES = "variables";
  private static final String MIN_NODES = "min-nodes";

  private static final String MAVEN_ARTIFACT = "[\\w.-]+:[\\w.-]+:[\\w.-]+(@jar)?";
  private static final String NPM_PACKAGE = "(@[\\w.-]+/)?[\\w.-]+@\\d[\\w.-]*";
  private static final String CONDA_PACKAGE = "[\\w.-]+=\\d[\\w.]*";

  /** Reads the gallery file in a store's folder. */
  static GalleryStore read(Path folder) throws IOException, MalformedYamlException {
    Path file = folder.resolve(FILE);
    return read(file.toString(), TextFiles.read(file), folder);
  }

  /**
   * Parses the content of a gallery file.
   *
   * @param file the file name for messages
   */
  static GalleryStore read(String file, String text, Path folder) {
    YamlFields root =
        YamlFields.of(
            file,
            YamlParser.read(file, text, "it needs 'description', 'promise' and 'versions'"),
            "the file",
            (key, known) -> ClosestMatch.unknownMessage("key", key, known));
    root.requireKnownKeys(
        List.of(DESCRIPTION, "promise", MIN_NODES, NEEDS_CONTAINERS, VERSIONS, "bugs"));
    return new GalleryFileParser(root, folder).parseStore();
  }

  private GalleryStore parseStore() {
    List<GalleryVersion> versions = new ArrayList<>();
    for (YamlFields section : root.sections(VERSIONS)) {
      Map<String, YamlFields> fieldsByVersion = new LinkedHashMap<>();
      section.keys().forEach(name -> fieldsByVersion.put(name, section.section(name)));
      fieldsByVersion.forEach((name, fields) -> {
        YamlFields baseFields = fieldsByVersion.getOrDefault(withoutVariant(name), fields);
        versions.add(parseVersion(name, fields, hasPackages(fields) ? fields : baseFields));
      });
    }
    if (versions.isEmpty()) {
      throw root.error(VERSIONS, "is missing; add one, such as '1.0: {debian: store}'");
    }
    List<String> names = versions.stream().map(GalleryVersion::name).toList();
    List<GalleryBug> bugs =
        root.sections("bugs").stream().map(section -> parseBug(section, names)).toList();
    return new GalleryStore(
        folder.getFileName().toString(),
        folder,
        root.requiredString("promise", /* example= */ "linearizable writes"),
        parseCount(root, MIN_NODES, /* defaultValue= */ 1),
        root.flag(NEEDS_CONTAINERS),
        List.copyOf(versions),
        bugs);
  }

  private static boolean hasPackages(YamlFields fields) {
    return Stream.of(DEBIAN, MAVEN, NPM, CONDA).anyMatch(fields::has);
  }

  /**
   * Parses a version.
   *
   * @param packages the fields that list its packages; a variant such as {@code 10.11-sync} that
   *     lists none inherits them from {@code 10.11}
   */
  private GalleryVersion parseVersion(String name, YamlFields fields, YamlFields packages) {
    fields.requireKnownKeys(List.of(DEBIAN, RELEASE, MAVEN, NPM, CONDA, DESCRIPTION, VARIABLES));
    List<String> debian = packages.strings(DEBIAN);
    if (!debian.isEmpty() && packages.string(RELEASE).isEmpty()) {
      throw packages.error(
          DEBIAN, "needs 'release', the Debian release that has it, such as bookworm");
    }
    String expected = "expected an exact version: ";
    List<String> maven =
        packages.stringsMatching(MAVEN, MAVEN_ARTIFACT, expected + "group:name:1.0");
    List<String> npm = packages.stringsMatching(NPM, NPM_PACKAGE, expected + "name@1.0.0");
    List<String> conda = packages.stringsMatching(CONDA, CONDA_PACKAGE, expected + "name=1.0.0");
    if (!hasPackages(packages) && !root.flag(NEEDS_CONTAINERS)) {
      throw root.error(
          VERSIONS,
          "has nothing to fetch for '" + name + "'; add 'debian', 'maven', 'npm' or 'conda'");
    }
    String defaultFile = root.requiredString(DESCRIPTION, /* example= */ "store.yaml");
    return new GalleryVersion(
        name,
        requireDescriptionFile(fields, fields.string(DESCRIPTION).orElse(defaultFile)),
        stringMap(fields, VARIABLES),
        new StorePackages(
            debian, packages.string(RELEASE).orElse(""), withoutVariant(name), maven, npm, conda));
  }

  /** Strips the suffix of a configuration variant: {@code 10.11-sync} becomes {@code 10.11}. */
  private static String withoutVariant(String version) {
    return version.replaceFirst("-.*", "");
  }

  private String requireDescriptionFile(YamlFields fields, String file) {
    if (!Files.isRegularFile(folder.resolve(file))) {
      YamlFields errorLocation = fields.has(DESCRIPTION) ? fields : root;
      throw errorLocation.error(DESCRIPTION, "is '" + file + "', which is not in the same folder");
    }
    return file;
  }

  private GalleryBug parseBug(YamlFields section, List<String> versions) {
    section.requireKnownKeys(
        VERSION, "violation", "shows", "fixed", "report", RUN, "needs", ATTEMPTS, CLEAN, "quick");
    String version =
        requireKnownVersion(
            section, section.requiredString(VERSION, /* example= */ versions.getFirst()), versions);
    Map<String, String> options = stringMap(section, RUN);
    List<String> anomalies = section.strings("shows");
    if (anomalies.isEmpty()) {
      throw section.error("shows", "is missing; add how Minos names the violation: [stale read]");
    }
    return new GalleryBug(
        version,
        new KnownBug(
            section.requiredString("violation", /* example= */ "reads return old values"),
            section.requiredString("report", /* example= */ "https://example.org/issues/1")),
        new GalleryBug.Symptoms(anomalies, /* triggerFaults= */ section.strings("needs")),
        section.string("fixed").orElse(""),
        options,
        parseCount(section, ATTEMPTS, /* defaultValue= */ 3),
        parseCleanRun(section, version, options, versions),
        section.flag("quick"));
  }

  /** Parses the control run, which must not show the bug. It inherits from the bug's own run. */
  private static GalleryBug.CleanRun parseCleanRun(
      YamlFields section, String version, Map<String, String> options, List<String> versions) {
    List<YamlFields> sections = section.sections(CLEAN);
    if (sections.isEmpty()) {
      throw section.error(CLEAN, "is missing; add a run without the bug: {version: 2.0}");
    }
    YamlFields clean = sections.getFirst();
    clean.requireKnownKeys(List.of(VERSION, RUN));
    Map<String, String> combined = new LinkedHashMap<>(options);
    combined.putAll(stringMap(clean, RUN));
    return new GalleryBug.CleanRun(
        requireKnownVersion(clean, clean.string(VERSION).orElse(version), versions), combined);
  }

  private static String requireKnownVersion(
      YamlFields section, String version, List<String> versions) {
    if (!versions.contains(version)) {
      throw section.error(
          VERSION, "is an " + ClosestMatch.unknownMessage("version", version, versions));
    }
    return version;
  }

  private static Map<String, String> stringMap(YamlFields section, String key) {
    Map<String, String> options = new LinkedHashMap<>();
    for (YamlFields mapping : section.sections(key)) {
      for (String option : mapping.keys()) {
        options.put(option, String.join(",", mapping.strings(option)));
      }
    }
    return options;
  }

  private static int parseCount(YamlFields section, String key, int defaultValue) {
    return section
        .stringMatching(key, "[1-9]\\d?", "expected a number from 1 to 99")
        .map(Integer::parseInt)
        .orElse(defaultValue);
  }
}
