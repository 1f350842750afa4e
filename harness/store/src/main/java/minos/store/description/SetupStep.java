package minos.store.description;

import java.time.Duration;
import minos.store.request.RequestDescription;

/**
 * A request that is sent once, when all servers are ready.
 *
 * @param place file and line, for messages
 * @param onEach whether each server of the role gets it, not only the first
 * @param request a command is one word, a script for the shell
 * @param within how long it is repeated until it succeeds; zero for one attempt
 */
public record SetupStep(
    String place, String role, boolean onEach, RequestDescription request, Duration within) {}
