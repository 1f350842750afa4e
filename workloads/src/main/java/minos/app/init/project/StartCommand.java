package minos.app.init.project;

/**
 * The command that starts a server, and the one that builds it first.
 *
 * @param build command that has to run before; empty for none
 * @param place file that shows this
 */
record StartCommand(String command, String build, String place) {}
