/**
 * Minos in JUnit tests: {@link minos.junit.LinearizabilityTest} tests a store or a Java object,
 * {@link minos.junit.Minos} records and checks concurrent calls. Needs JUnit Jupiter, which the
 * user's build provides; the rest of the harness does not. Read {@link
 * minos.junit.LinearizabilityTest} first.
 */
@NullMarked
package minos.junit;

import org.jspecify.annotations.NullMarked;
