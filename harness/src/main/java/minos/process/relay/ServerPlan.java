package minos.process.relay;

import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import minos.cluster.StoredFiles;
import minos.host.cluster.FileGlob;
import minos.host.cluster.ServerLocation;
import minos.host.cluster.ServerPort;
import minos.local.LocalProgram;

/**
 * How to run the servers of a store as processes.
 *
 * @param command of a server among all; asked at each start, since its version may change
 * @param logs the files that a server writes itself
 * @param layout tells which files in the data folder of a server are of which kind
 * @param startLimit for a server to listen on its ports
 * @param restarts whether a server that exits is restarted, as a service manager would do
 */
public record ServerPlan(
    List<ServerPort> ports,
    BiFunction<ServerLocation, List<ServerLocation>, LocalProgram> command,
    Function<ServerLocation, List<FileGlob>> logs,
    Function<ServerLocation, BiPredicate<StoredFiles.Kind, String>> layout,
    Duration startLimit,
    boolean restarts) {}
