package minos.store.description;

import java.util.Optional;

/**
 * One version of a store.
 *
 * @param server how its servers are started
 * @param image of its servers in containers; empty if they run as processes only, or have that of
 *     their service
 */
public record StoreVersion(String name, ServerDescription server, Optional<StoreImage> image) {}
