package minos.serve;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import minos.report.html.chart.Html;
import minos.report.html.markup.MarkupWriter;
import minos.text.UrlPath;

/** Serves files, lists folders, and packs folders as zip files. */
final class FilesPage {
  private static final int LISTED_FILES_MAX = 2_000;

  /** Pages written by Minos; no other file is sent as HTML. */
  private static final List<String> HTML_PAGES = List.of("report.html", "trace.html");

  /**
   * A content security policy that lets a report run its script, but isolates the report from all
   * other pages of the server.
   */
  private static final String REPORT_SECURITY_POLICY =
      "sandbox allow-scripts; default-src 'none'; style-src 'unsafe-inline';"
          + " script-src 'unsafe-inline'; base-uri 'none'; form-action 'none'";

  private static final String FILE_SECURITY_POLICY = "sandbox; default-src 'none'";
  private static final long UNKNOWN_LENGTH = -1;
  private static final String REPORT_SUFFIX = "/report.html";
  private static final String PLAIN_TEXT = "text/plain; charset=utf-8";
  private static final Map<String, String> DOWNLOAD_TYPES_BY_EXTENSION =
      Map.of(".zip", "application/zip", ".gz", "application/gzip", ".png", "image/png");

  private FilesPage() {}

  static WebResponse respond(ResultsPathResolver resolver, String encodedPath) throws IOException {
    Optional<Path> resolved = resolver.find(encodedPath);
    if (resolved.isEmpty() && encodedPath.endsWith(REPORT_SUFFIX)) {
      Optional<Path> run =
          resolver.findFolder(
              encodedPath.substring(0, encodedPath.length() - REPORT_SUFFIX.length()));
      if (run.isPresent()) {
        return WebResponse.page(
            folderListing(
                resolver,
                run.get(),
                "This run has no report: it was aborted, or it was one of many valid runs, of which"
                    + " only a summary is kept. run.json has the command that repeats it."));
      }
    }
    if (resolved.isEmpty()) {
      return WebResponse.plainText(404, "no such file in the results folder");
    }
    Path path = resolved.get();
    return Files.isDirectory(path)
        ? WebResponse.page(folderListing(resolver, path, /* note= */ ""))
        : serveFile(path);
  }

  private static WebResponse serveFile(Path file) throws IOException {
    if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
      return WebResponse.plainText(404, "not a regular file");
    }
    String name = file.getFileName().toString();
    boolean isPage = HTML_PAGES.contains(name);
    int dot = name.lastIndexOf('.');
    String extension = dot < 0 ? "" : name.substring(dot);
    String contentType = DOWNLOAD_TYPES_BY_EXTENSION.getOrDefault(extension, PLAIN_TEXT);
    String downloadName = contentType.equals(PLAIN_TEXT) ? "" : name; // "" shows it inline
    return new WebResponse(
        200,
        isPage ? "text/html; charset=utf-8" : contentType,
        isPage ? REPORT_SECURITY_POLICY : FILE_SECURITY_POLICY,
        downloadName,
        Files.size(file),
        out -> Files.copy(file, out));
  }

  /** Packs all files of a folder and its subfolders, without symbolic links. */
  static WebResponse serveZip(ResultsPathResolver resolver, String encodedPath) throws IOException {
    Optional<Path> folder = resolver.findFolder(encodedPath);
    if (folder.isEmpty() || folder.get().equals(resolver.results().toRealPath())) {
      return WebResponse.plainText(404, "no such folder in the results folder");
    }
    Path root = folder.get();
    String name = resolver.urlPath(root).replaceAll("[^A-Za-z0-9._-]", "-") + ".zip";
    return new WebResponse(
        200,
        "application/zip",
        FILE_SECURITY_POLICY,
        name,
        UNKNOWN_LENGTH,
        out -> writeZip(root, out));
  }

  private static void writeZip(Path root, OutputStream out) throws IOException {
    try (ZipOutputStream zip = new ZipOutputStream(out);
        Stream<Path> files = Files.walk(root)) {
      for (Path file : (Iterable<Path>) files::iterator) {
        if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
          zip.putNextEntry(
              new ZipEntry(
                  root.getFileName() + "/" + root.relativize(file).toString().replace('\\', '/')));
          Files.copy(file, zip);
          zip.closeEntry();
        }
      }
    }
  }

  private static String folderListing(ResultsPathResolver resolver, Path folder, String note)
      throws IOException {
    String urlPath = resolver.urlPath(folder);
    MarkupWriter markup =
        PageLayout.begin(urlPath.isEmpty() ? "Files" : folder.getFileName().toString());
    markup.open("p", "class", "note");
    markup.text(urlPath).text(" ");
    if (!urlPath.isEmpty()) {
      markup.textTag("a", "download as zip", "href", "/zip/" + urlPath + ".zip");
    }
    markup.close().textTag("p", note).open("ul");
    try (Stream<Path> files = Files.list(folder)) {
      List<Path> listed =
          files
              .filter(file -> !file.getFileName().toString().startsWith("."))
              .sorted()
              .limit(LISTED_FILES_MAX)
              .toList();
      for (Path file : listed) {
        String name = file.getFileName() + (Files.isDirectory(file) ? "/" : "");
        String pathPrefix = urlPath.isEmpty() ? "" : urlPath + "/";
        markup.open("li").textTag("a", name, "href", "/files/" + pathPrefix + UrlPath.encode(name));
        markup.close();
      }
    }
    markup.close();
    return Html.closePage(markup);
  }
}
