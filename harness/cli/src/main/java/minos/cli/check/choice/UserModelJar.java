package minos.cli.check.choice;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.jar.JarFile;
import minos.cli.BadArguments;
import minos.model.Model;
import minos.text.ClosestMatch;

/**
 * Loads a user's models from a jar that names their classes in {@code
 * META-INF/services/minos.model.Model}. Its code runs as part of Minos.
 */
final class UserModelJar {
  private static final String SERVICES = "META-INF/services/minos.model.Model";

  private UserModelJar() {}

  /**
   * Loads the named model from a jar.
   *
   * @throws BadArguments if the jar or the model does not exist or cannot be loaded
   */
  static Model<?> loadModel(Path jar, String name) throws BadArguments {
    List<Model<?>> models = loadModels(jar);
    return models.stream()
        .filter(model -> model.name().equals(name))
        .findFirst()
        .orElseThrow(() ->
            new BadArguments(
                jar
                    + ": "
                    + ClosestMatch.unknownMessage(
                        "model", name, models.stream().map(Model::name).toList())));
  }

  private static List<Model<?>> loadModels(Path jar) throws BadArguments {
    requireServicesFile(jar);
    List<Model<?>> models = new ArrayList<>();
    try {
      URL[] urls = {jar.toUri().toURL()};
      // stays open: the model may load more of its classes at any time
      @SuppressWarnings("resource")
      URLClassLoader loader = new URLClassLoader(urls, Model.class.getClassLoader());
      for (Model<?> model : ServiceLoader.load(Model.class, loader)) {
        boolean isFromJar = loader.equals(model.getClass().getClassLoader());
        if (isFromJar) {
          models.add(model);
        }
      }
      return models;
    } catch (ServiceConfigurationError | LinkageError | IOException e) {
      Throwable cause = e.getCause() == null ? e : e.getCause();
      throw new BadArguments(
          jar + ": cannot create one of its models: " + e.getMessage() + " (" + cause + ")");
    }
  }

  private static void requireServicesFile(Path jar) throws BadArguments {
    if (!Files.isRegularFile(jar)) {
      throw new BadArguments("--model-jar " + jar + ": no such file");
    }
    try (JarFile jarFile = new JarFile(jar.toFile())) {
      if (jarFile.getEntry(SERVICES) == null) {
        throw new BadArguments(
            jar
                + ": has no "
                + SERVICES
                + "; add this file, with the class name of each model on a line");
      }
    } catch (IOException e) {
      throw new BadArguments(jar + ": not a jar: " + e.getMessage());
    }
  }
}
