package minos.app.init.project;

/**
 * A text that was found in a file of the project, and its position.
 *
 * @param place file and line, or only the file
 */
record ProjectFileMatch(String text, String place) {}
