/**
 * {@code --system exec} and {@code minos try}: any store, described by a YAML file. Read {@link
 * minos.store.DescribedStoreSystem} first.
 */
@NullMarked
package minos.store;

import org.jspecify.annotations.NullMarked;
