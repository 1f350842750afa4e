package minos.run.series;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import minos.local.OutsidePlaces.Kind;
import minos.local.OutsidePlaces.Place;

/**
 * Decides whether clusters of plain processes may run side by side. They share the files and ports
 * of this machine, and with a folder or a port that their description does not tell, two clusters
 * of a correct store contradict each other. So a store runs alone until one of its runs has shown
 * that it keeps to what Minos gave it. Thread-safe.
 */
public final class Neighbourhood {
  private final Map<String, Store> stores = new LinkedHashMap<>();
  private final List<Stay> present = new ArrayList<>();

  /** What the runs of one store have shown. */
  private static final class Store {
    /** The run that first used each place. */
    final Map<Place, Stay> users = new LinkedHashMap<>();

    final Map<Kind, Set<Stay>> usersByKind = new HashMap<>();
    Optional<Place> shared = Optional.empty();
    boolean keepsOwnData;
    Optional<String> whyUnproven = Optional.empty();

    /** A random port or temporary name is harmless, but only a second run can show that it is. */
    Optional<Place> suspect() {
      return shared.or(() ->
          users.keySet().stream()
              .filter(it ->
                  it.kind() == Kind.FILE
                      || usersByKind.getOrDefault(it.kind(), Set.of()).size() < 2)
              .findFirst());
    }

    boolean isSeparate() {
      return keepsOwnData && suspect().isEmpty();
    }
  }

  /** One run, from before its start until its cluster is removed. */
  public final class Stay {
    private final Store store;
    private boolean hadNeighbour;

    private Stay(Store store) {
      this.store = store;
    }

    public void uses(Collection<Place> places) {
      synchronized (Neighbourhood.this) {
        for (Place place : places) {
          store.usersByKind.computeIfAbsent(place.kind(), any -> new HashSet<>()).add(this);
          if (!store.users.computeIfAbsent(place, any -> this).equals(this)) {
            store.shared = store.shared.or(() -> Optional.of(place));
          }
        }
      }
    }

    /** The run was watched for long enough, and its writes went to its own folder, or to none. */
    public void keepsOwnData() {
      synchronized (Neighbourhood.this) {
        store.keepsOwnData = true;
      }
    }

    /** Whether the store has shown that it shares nothing, as far as is known. */
    public boolean isSeparate() {
      synchronized (Neighbourhood.this) {
        return store.isSeparate();
      }
    }

    /** Tells why the run cannot show that. */
    public void provesNothing(String why) {
      synchronized (Neighbourhood.this) {
        store.whyUnproven = Optional.of(why);
      }
    }

    public void end() {
      synchronized (Neighbourhood.this) {
        present.remove(this);
      }
    }

    /**
     * Why the findings of the run do not count; empty if they do. A store may open a file only
     * after minutes, and the user may have asked for several runs at a time.
     */
    public Optional<String> interference() {
      synchronized (Neighbourhood.this) {
        return store
            .shared
            .filter(any -> hadNeighbour)
            .map(place ->
                ("Another cluster ran beside this one, and the servers of several runs %s. They"
                        + " may have disturbed each other, so what this run found does not count.")
                    .formatted(place.description()));
      }
    }
  }

  /** Notes a run that is about to start. */
  public synchronized Stay enter(String storeName) {
    Stay stay = new Stay(stores.computeIfAbsent(storeName, any -> new Store()));
    stay.hadNeighbour = !present.isEmpty();
    present.forEach(other -> other.hadNeighbour = true);
    present.add(stay);
    return stay;
  }

  /** Whether a run of this store can start beside the present ones. */
  synchronized boolean admits(String storeName) {
    Store store = stores.get(storeName);
    return (store == null || store.isSeparate())
        && present.stream().allMatch(it -> it.store.isSeparate());
  }

  /** A sentence for each store that is known to need the machine to itself. */
  public synchronized List<String> whyAlone() {
    List<String> sentences = new ArrayList<>();
    stores.forEach((name, store) ->
        store
            .shared
            .or(() -> store.suspect().filter(it -> it.kind() == Kind.FILE))
            .map(it -> "its servers " + it.description() + ", which is not the run's own")
            .or(() -> store.whyUnproven.filter(any -> !store.keepsOwnData))
            .ifPresent(why -> sentences.add(name + " cannot run side by side: " + why)));
    return sentences;
  }
}
