package minos.cluster;

import java.util.List;
import minos.text.Labelled;

/** The files of a node that is down, which faults can corrupt. */
public interface StoredFiles {
  /** The purpose of a file. */
  enum Kind implements Labelled {
    LOG,
    SNAPSHOT
  }

  /** A file's length without trailing zeros, since stores preallocate their logs. */
  static int written(byte[] bytes) {
    int end = bytes.length;
    while (end > 0 && bytes[end - 1] == 0) {
      end--;
    }
    return end;
  }

  /** Names of the existing files of that kind, in order. */
  List<String> list(Kind kind) throws FaultNotInjected;

  byte[] read(String name) throws FaultNotInjected;

  /** Overwrites bytes, or appends them at the end. */
  void write(String name, long position, byte[] bytes) throws FaultNotInjected;

  void truncate(String name, long size) throws FaultNotInjected;

  /**
   * Deletes all files of the node.
   *
   * @return number of deleted files
   */
  int wipe() throws FaultNotInjected;
}
