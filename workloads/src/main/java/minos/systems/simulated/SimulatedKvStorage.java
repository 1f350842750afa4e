package minos.systems.simulated;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import minos.cluster.FaultNotInjected;
import minos.cluster.Saboteur;
import minos.cluster.StoredFiles;
import minos.disk.Disk;
import minos.disk.SabotagedDisk;
import minos.disk.SimulatedDisk;
import minos.sim.SimStorage;
import minos.systems.kv.RaftKvFileClassifier;

/** The disk of a simulated server, which survives the server's process. */
public record SimulatedKvStorage(SimulatedDisk disk, Optional<MonitoredServer> watched)
    implements SimStorage {
  @Override
  public void losePower(RandomGenerator random) {
    disk.losePower(random);
  }

  @Override
  public Optional<Saboteur> saboteur() {
    return Optional.of(new Obeying(disk));
  }

  @Override
  public Optional<StoredFiles> files() {
    return Optional.of(
        new Rotting(disk.files(), () -> watched.ifPresent(MonitoredServer::onFilesChanged)));
  }

  /** Passes fault commands to the disk. */
  private record Obeying(SimulatedDisk disk) implements Saboteur {
    @Override
    public Report obey(String order) {
      SabotagedDisk.Report report = disk.obey(order);
      return new Report(
          report.disk(),
          report.armed(),
          report.slowMillis(),
          report.full(),
          report.slowed(),
          report.failed());
    }
  }

  /** Corrupts files, both on the disk and in the page cache. */
  private record Rotting(Disk disk, Runnable onFilesChanged) implements StoredFiles {
    private interface Use<T> {
      T of(Disk.File file) throws IOException;
    }

    private <T> T with(String name, Use<T> use) throws FaultNotInjected {
      try (Disk.File file = disk.open(name)) {
        T result = use.of(file);
        file.fsync();
        return result;
      } catch (IOException e) {
        throw new FaultNotInjected(name + ": " + e.getMessage(), e);
      }
    }

    @Override
    public List<String> list(Kind kind) {
      try {
        return disk.names().stream().filter(RaftKvFileClassifier.of(kind)).toList();
      } catch (IOException e) {
        throw new UncheckedIOException("unexpected I/O error of a simulated disk", e);
      }
    }

    @Override
    public byte[] read(String name) throws FaultNotInjected {
      return with(name, file -> file.read(0, (int) file.size()));
    }

    @Override
    public void write(String name, long position, byte[] bytes) throws FaultNotInjected {
      onFilesChanged.run();
      with(
          name,
          file -> {
            file.write(position, bytes);
            return file;
          });
    }

    @Override
    public void truncate(String name, long size) throws FaultNotInjected {
      onFilesChanged.run();
      with(
          name,
          file -> {
            file.truncate(size);
            return file;
          });
    }

    @Override
    public int wipe() throws FaultNotInjected {
      onFilesChanged.run();
      try {
        int files = disk.names().size();
        for (String name : disk.names()) {
          disk.delete(name);
        }
        disk.fsyncFolder();
        return files;
      } catch (IOException e) {
        throw new FaultNotInjected("could not wipe the disk: " + e.getMessage(), e);
      }
    }
  }
}
