package minos.kubernetes;

import java.util.List;

/**
 * The pod of one server.
 *
 * @param ports that clients may need
 * @param data folders that are kept on a volume
 * @param hostNames under which the others find it, besides the name of its node
 * @param user {@code 1000} or {@code 1000:1000}; empty for that of the image
 * @param workingFolder empty for that of the image
 */
public record PodSpec(
    String node,
    String image,
    List<Integer> ports,
    List<String> data,
    List<String> hostNames,
    String user,
    String workingFolder) {}
