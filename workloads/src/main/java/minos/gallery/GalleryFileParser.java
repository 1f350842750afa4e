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
 * Parses {@code gallery.yaml}, which stands beside the description of a store; reports each mistake
 * with its line and how to correct it.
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
  private static final String CONTAINERS = "needs-containers";
  private static final String VARIABLES = "variables";
  private static final String MIN_NODES = "min-nodes";

  private static final String ARTIFACT = "[\\w.-]+:[\\w.-]+:[\\w.-]+(@jar)?";
  private static final String PACKAGE = "(@[\\w.-]+/)?[\\w.-]+@\\d[\\w.-]*";
  private static final String CONDA_PACKAGE = "[\\w.-]+=\\d[\\w.]*";

  /**
   * @param folder of the store
   */
  static GalleryStore read(Path folder) throws IOException, MalformedYamlException {
    Path file = folder.resolve(FILE);
    return read(file.toString(), TextFiles.read(file), folder);
  }

  /**
   * @param file name for messages
   */
  static GalleryStore read(String file, String text, Path folder) {
    YamlFields root =
        YamlFields.of(
            file,
            YamlParser.read(file, text, "it needs 'description', 'promise' and 'versions'"),
            "the file",
            (key, known) -> ClosestMatch.unknownMessage("key", key, known));
    root.requireKnownKeys(List.of(DESCRIPTION, "promise", MIN_NODES, CONTAINERS, VERSIONS, "bugs"));
    return new GalleryFileParser(root, folder).store();
  }

  private GalleryStore store() {
    List<GalleryVersion> versions = new ArrayList<>();
    for (YamlFields part : root.parts(VERSIONS)) {
      Map<String, YamlFields> named = new LinkedHashMap<>();
      part.keys().forEach(name -> named.put(name, part.part(name)));
      named.forEach((name, keys) -> {
        YamlFields original = named.getOrDefault(withoutVariant(name), keys);
        versions.add(version(name, keys, namesPackages(keys) ? keys : original));
      });
    }
    if (versions.isEmpty()) {
      throw root.error(VERSIONS, "is missing; add one, such as '1.0: {debian: store}'");
    }
    List<String> names = versions.stream().map(GalleryVersion::name).toList();
    List<GalleryBug> bugs = root.parts("bugs").stream().map(part -> bug(part, names)).toList();
    return new GalleryStore(
        folder.getFileName().toString(),
        folder,
        root.required("promise", "linearizable writes"),
        count(root, MIN_NODES, 1),
        root.flag(CONTAINERS),
        List.copyOf(versions),
        bugs);
  }

  private static boolean namesPackages(YamlFields keys) {
    return Stream.of(DEBIAN, MAVEN, NPM, CONDA).anyMatch(keys::has);
  }

  /**
   * @param packages the keys that name the packages; for a variant, those of the original version
   */
  private GalleryVersion version(String name, YamlFields keys, YamlFields packages) {
    keys.requireKnownKeys(List.of(DEBIAN, RELEASE, MAVEN, NPM, CONDA, DESCRIPTION, VARIABLES));
    List<String> debian = packages.texts(DEBIAN);
    if (!debian.isEmpty() && packages.text(RELEASE).isEmpty()) {
      throw packages.error(
          DEBIAN, "needs 'release', the Debian release that has it, such as bookworm");
    }
    String expected = "expected an exact version: ";
    List<String> maven = packages.allMatching(MAVEN, ARTIFACT, expected + "group:name:1.0");
    List<String> npm = packages.allMatching(NPM, PACKAGE, expected + "name@1.0.0");
    List<String> conda = packages.allMatching(CONDA, CONDA_PACKAGE, expected + "name=1.0.0");
    if (!namesPackages(packages) && !root.flag(CONTAINERS)) {
      throw root.error(
          VERSIONS,
          "has nothing to fetch for '" + name + "'; add 'debian', 'maven', 'npm' or 'conda'");
    }
    String usual = root.required(DESCRIPTION, "store.yaml");
    return new GalleryVersion(
        name,
        described(keys, keys.text(DESCRIPTION).orElse(usual)),
        texts(keys, VARIABLES),
        new StorePackages(
            debian, packages.text(RELEASE).orElse(""), withoutVariant(name), maven, npm, conda));
  }

  /**
   * The version of the packages: {@code 10.11} also for {@code 10.11-sync}, which sets it up
   * differently.
   */
  private static String withoutVariant(String version) {
    return version.replaceFirst("-.*", "");
  }

  private String described(YamlFields keys, String file) {
    if (!Files.isRegularFile(folder.resolve(file))) {
      YamlFields place = keys.has(DESCRIPTION) ? keys : root;
      throw place.error(DESCRIPTION, "is '" + file + "', which is not in the same folder");
    }
    return file;
  }

  private GalleryBug bug(YamlFields part, List<String> versions) {
    part.requireKnownKeys(
        VERSION, "violation", "shows", "fixed", "report", RUN, "needs", ATTEMPTS, CLEAN, "quick");
    String version = known(part, part.required(VERSION, versions.getFirst()), versions);
    Map<String, String> options = texts(part, RUN);
    List<String> shows = part.texts("shows");
    if (shows.isEmpty()) {
      throw part.error("shows", "is missing; add how Minos names the violation: [stale read]");
    }
    return new GalleryBug(
        version,
        new KnownBug(
            part.required("violation", "reads return old values"),
            part.required("report", "https://example.org/issues/1")),
        new GalleryBug.Symptoms(shows, part.texts("needs")),
        part.text("fixed").orElse(""),
        options,
        count(part, ATTEMPTS, 3),
        clean(part, version, options, versions),
        part.flag("quick"));
  }

  private static GalleryBug.CleanRun clean(
      YamlFields part, String version, Map<String, String> options, List<String> versions) {
    List<YamlFields> parts = part.parts(CLEAN);
    if (parts.isEmpty()) {
      throw part.error(CLEAN, "is missing; add a run without the bug: {version: 2.0}");
    }
    YamlFields clean = parts.getFirst();
    clean.requireKnownKeys(List.of(VERSION, RUN));
    Map<String, String> combined = new LinkedHashMap<>(options);
    combined.putAll(texts(clean, RUN));
    return new GalleryBug.CleanRun(
        known(clean, clean.text(VERSION).orElse(version), versions), combined);
  }

  private static String known(YamlFields part, String version, List<String> versions) {
    if (!versions.contains(version)) {
      throw part.error(
          VERSION, "is an " + ClosestMatch.unknownMessage("version", version, versions));
    }
    return version;
  }

  private static Map<String, String> texts(YamlFields part, String key) {
    Map<String, String> options = new LinkedHashMap<>();
    for (YamlFields run : part.parts(key)) {
      for (String option : run.keys()) {
        options.put(option, String.join(",", run.texts(option)));
      }
    }
    return options;
  }

  private static int count(YamlFields part, String key, int usual) {
    return part.matching(key, "[1-9]\\d?", "expected a number from 1 to 99")
        .map(Integer::parseInt)
        .orElse(usual);
  }
}
