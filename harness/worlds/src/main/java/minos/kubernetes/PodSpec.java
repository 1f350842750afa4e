package minos.kubernetes;

import java.util.List;

/**
 * The pod of one server.
 *
 * @param ports the ports that clients may need
 * @param dataFolders folders that are kept on a volume
 * @param hostNames the names by which other pods reach it, besides the node name
 * @param user {@code 1000} or {@code 1000:1000}; empty for the image's default
 * @param workingFolder empty for the image's default
 */
public record PodSpec(
    String node,
    String image,
    List<Integer> ports,
    List<String> dataFolders,
    List<String> hostNames,
    String user,
    String workingFolder) {}
