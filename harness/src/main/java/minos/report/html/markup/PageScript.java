package minos.report.html.markup;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import minos.text.Sha256;

/** The script of a page, and the content security policy that blocks all other scripts. */
public enum PageScript {
  REPORT("report.js"),
  TRACE("trace.js");

  private final String text;

  PageScript(String file) {
    text = read(file);
  }

  public String text() {
    return text;
  }

  /** Content security policy: the page loads nothing and runs only this script. */
  public String policy() {
    return "default-src 'none'; style-src 'unsafe-inline'; base-uri 'none'; form-action 'none';"
        + " script-src 'sha256-"
        + Base64.getEncoder().encodeToString(Sha256.of(text))
        + "'";
  }

  private static String read(String file) {
    try (InputStream in = PageScript.class.getResourceAsStream(file)) {
      if (in == null) {
        throw new IllegalStateException(file + " is not in the jar");
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new IllegalStateException(file + " cannot be read", e);
    }
  }
}
