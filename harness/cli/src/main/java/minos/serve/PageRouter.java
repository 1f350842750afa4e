package minos.serve;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongSupplier;
import minos.results.FileAccessException;
import minos.results.runs.RunIndex;
import minos.results.runs.RunQuery;
import minos.results.runs.RunSummary;

/** Maps URL paths to pages. Uses no sockets and writes nothing. */
final class PageRouter {
  private static final String FILES_PREFIX = "/files/";
  private static final String ZIP_PREFIX = "/zip/";
  private static final long CACHE_TTL_NANOS = 1_000_000_000;

  private final RunIndex index;
  private final ResultsPathResolver resolver;

  private final LongSupplier nanoClock;
  private List<RunSummary> cachedRuns = List.of();
  private long cachedAtNanos;
  private boolean hasCachedRuns;

  /**
   * Creates a router for a results folder.
   *
   * @param nanoClock a monotonic clock
   */
  PageRouter(Path results, LongSupplier nanoClock) {

    this.nanoClock = nanoClock;
    this.index = new RunIndex(results);
    this.resolver = new ResultsPathResolver(results);
  }

  /**
   * Returns the response to a request.
   *
   * @param path the percent-encoded path of the URL
   */
  WebResponse respond(String path, QueryString query) {
    try {
      return switch (path) {
        case "/" -> WebResponse.page(RunsPage.render(matchingRuns(query), query));
        case "/compare" -> ComparePage.respond(resolver, query);
        case "/trends" -> WebResponse.page(TrendsPage.render(matchingRuns(query), query));
        case "/suites" -> WebResponse.page(SuitesPage.render(resolver.results(), query));
        case "/robots.txt" -> WebResponse.plainText(200, "User-agent: *\nDisallow: /");
        default -> serveFiles(path);
      };
    } catch (IllegalArgumentException e) {
      return WebResponse.plainText(400, String.valueOf(e.getMessage()));
    } catch (FileAccessException | IOException e) {
      return WebResponse.plainText(500, String.valueOf(e.getMessage()));
    }
  }

  /** Reads the folder once a second at most. */
  synchronized List<RunSummary> runs() throws FileAccessException {
    if (!hasCachedRuns || nanoClock.getAsLong() - cachedAtNanos >= CACHE_TTL_NANOS) {
      cachedRuns = index.runs();
      cachedAtNanos = nanoClock.getAsLong();
      hasCachedRuns = true;
    }
    return cachedRuns;
  }

  private List<RunSummary> matchingRuns(QueryString query) throws FileAccessException {
    return RunQuery.parse(query.getString("q"), query.getString("sort")).select(runs());
  }

  private WebResponse serveFiles(String path) throws IOException {
    if (path.startsWith(FILES_PREFIX)) {
      return FilesPage.respond(resolver, path.substring(FILES_PREFIX.length()));
    }
    if (path.startsWith(ZIP_PREFIX) && path.endsWith(".zip")) {
      return FilesPage.serveZip(
          resolver, path.substring(ZIP_PREFIX.length(), path.length() - ".zip".length()));
    }
    return WebResponse.plainText(404, "no such page");
  }
}
