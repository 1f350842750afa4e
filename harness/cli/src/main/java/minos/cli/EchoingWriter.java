package minos.cli;

import java.io.StringWriter;

/** A string writer that echoes its new content to standard output on each flush. */
public final class EchoingWriter extends StringWriter {
  private int printedLength;

  @Override
  public synchronized void flush() {
    String newText = getBuffer().substring(printedLength);
    printedLength += newText.length();
    System.out.print(newText);
    System.out.flush();
  }
}
