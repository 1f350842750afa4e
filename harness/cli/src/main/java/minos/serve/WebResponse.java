package minos.serve;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/**
 * An HTTP response.
 *
 * @param securityPolicy the content security policy
 * @param downloadName file name of a download, or "" to show the content
 * @param length in bytes; -1 if unknown
 */
record WebResponse(
    int status,
    String contentType,
    String securityPolicy,
    String downloadName,
    long length,
    Body body) {
  private static final String HTML = "text/html; charset=utf-8";

  /** Pages of {@code minos serve} load nothing and run no script. */
  private static final String STRICT_SECURITY_POLICY =
      "default-src 'none'; style-src 'unsafe-inline'; form-action 'self'; base-uri 'none';"
          + " frame-ancestors 'none'";

  /** Writes the content when the response is sent. */
  interface Body {
    void writeTo(OutputStream out) throws IOException;
  }

  static WebResponse page(String html) {
    return ofString(200, HTML, STRICT_SECURITY_POLICY, html);
  }

  /** Creates a plain-text response, usually for an error. */
  static WebResponse plainText(int status, String line) {
    return ofString(status, "text/plain; charset=utf-8", STRICT_SECURITY_POLICY, line + "\n");
  }

  private static WebResponse ofString(
      int status, String contentType, String securityPolicy, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return new WebResponse(
        status,
        contentType,
        securityPolicy,
        /* downloadName= */ "",
        bytes.length,
        out -> out.write(bytes));
  }
}
