package minos.host.syscall;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A file range covered by an {@code msync}. */
record MappedRange(Path file, long from, long to) {
  /**
   * Matches a shared mapping (permission {@code s}) in /proc/PID/maps: {@code 7f3a1000-7f3a2000
   * rw-s 00000000 fe:00 1234 /data/index}.
   */
  private static final Pattern SHARED_MAPPING =
      Pattern.compile("(?m)^(?<start>\\w+)-(?<end>\\w+) ...s (?<offset>\\w+) [^/\\n]*(?<file>/.*)");

  /**
   * Returns a range for each shared mapping of a file in the folder that overlaps the call's
   * address range.
   */
  static List<MappedRange> syncedBy(CallListener.Call call, Path folder) throws IOException {
    List<MappedRange> ranges = new ArrayList<>();
    Matcher mapping =
        SHARED_MAPPING.matcher(
            new String(Files.readAllBytes(call.procFile("maps")), StandardCharsets.UTF_8));
    // The call is msync(address, length, flags).
    long syncStart = call.argument(0);
    long syncEnd = syncStart + call.argument(1);
    while (mapping.find()) {
      long mappingStart = Long.parseLong(mapping.group("start"), 16);
      long from = Math.max(mappingStart, syncStart);
      long to = Math.min(Long.parseLong(mapping.group("end"), 16), syncEnd);
      String file = mapping.group("file");
      if (from < to && file.startsWith(folder + "/")) {
        long offsetMinusAddress = Long.parseLong(mapping.group("offset"), 16) - mappingStart;
        ranges.add(
            new MappedRange(Path.of(file), from + offsetMinusAddress, to + offsetMinusAddress));
      }
    }
    return ranges;
  }
}
