/**
 * Models: sequential specifications of objects. Pure; imports {@code history} only. Read {@link
 * minos.model.Model} first.
 */
@NullMarked
package minos.model;

import org.jspecify.annotations.NullMarked;
