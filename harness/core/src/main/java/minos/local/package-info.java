/**
 * Programs, folders and the load of this machine; the only package that creates processes. Imports
 * nothing of Minos. Read {@link minos.local.LocalProgram} first.
 */
@NullMarked
package minos.local;

import org.jspecify.annotations.NullMarked;
