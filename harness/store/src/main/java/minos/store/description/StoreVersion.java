package minos.store.description;

import java.util.Optional;

/**
 * One version of a store.
 *
 * @param server how its servers are started
 * @param image the container image of its servers; empty if they run only as processes, or use the
 *     image of their compose service
 */
public record StoreVersion(String name, ServerDescription server, Optional<StoreImage> image) {}
