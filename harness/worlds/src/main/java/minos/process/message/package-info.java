/**
 * Programs that send all their messages through Minos. Read {@link
 * minos.process.message.MessageProtocol} first.
 */
@NullMarked
package minos.process.message;

import org.jspecify.annotations.NullMarked;
