package minos.report.html.chart;

import java.util.Base64;
import minos.text.BundledText;
import minos.text.Sha256;

/** The script of a page, and the content security policy that blocks all other scripts. */
public enum PageScript {
  REPORT("report.js"),
  TRACE("trace.js");

  private final String text;

  PageScript(String file) {
    text = BundledText.read(PageScript.class, file);
  }

  public String text() {
    return text;
  }

  /** Content security policy: the page loads nothing and runs only this script. */
  public String securityPolicy() {
    return "default-src 'none'; style-src 'unsafe-inline'; base-uri 'none'; form-action 'none';"
        + " script-src 'sha256-"
        + Base64.getEncoder().encodeToString(Sha256.of(text))
        + "'";
  }
}
