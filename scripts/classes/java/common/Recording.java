package common;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The events and random numbers of a case.
 *
 * <p>Kafka reports few of its changes, so observers compare its state with what they saw last, and
 * add events for the differences. They run before every other event, which keeps the order right.
 * For example, NetworkClient marks a node as CONNECTING and then calls the selector. The selector
 * adds CONNECT, but an observer adds STATE first.
 */
public final class Recording {
  public final VirtualClock clock = new VirtualClock();

  /** False while a case is set up. Events and draws are then dropped. */
  public boolean enabled;

  private final List<Object> events = new ArrayList<>();
  private final List<Object> draws = new ArrayList<>();
  private final List<Runnable> observers = new ArrayList<>();
  private boolean observing;

  public void addObserver(Runnable observer) {
    observers.add(observer);
  }

  public void observe() {
    if (observing) return;
    observing = true;
    observers.forEach(Runnable::run);
    observing = false;
  }

  public void event(String kind, Object... arguments) {
    observe();
    var event = new ArrayList<Object>(List.of(clock.now(), kind));
    Collections.addAll(event, arguments);
    if (enabled) events.add(event);
  }

  public void draw(String name, Object argument, Object value) {
    if (enabled) draws.add(List.of(clock.now(), name, argument, value));
  }

  /** Ends the recording, and returns it with the final state. */
  public Map<String, Object> finish(Object end) {
    enabled = false;
    return new TreeMap<>(Map.of("draws", draws, "events", events, "end", end));
  }
}
