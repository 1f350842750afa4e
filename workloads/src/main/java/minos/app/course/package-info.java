/**
 * {@code minos course}: the configuration files, 17 tests and scores of the course CS3700.
 *
 * <p>A configuration becomes a test of the system {@code cs3700}. The scores are computed from the
 * message log. Read {@link minos.app.course.CourseTestConfiguration} first.
 */
@NullMarked
package minos.app.course;

import org.jspecify.annotations.NullMarked;
