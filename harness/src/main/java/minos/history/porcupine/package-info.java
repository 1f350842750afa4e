/**
 * Interprets what the users of porcupine record: the outputs of their operations, and the HTML page
 * that porcupine draws. Pure functions on parsed JSON; imports nothing of Minos. Read {@link
 * minos.history.porcupine.RecordedOutput} first.
 */
@NullMarked
package minos.history.porcupine;

import org.jspecify.annotations.NullMarked;
