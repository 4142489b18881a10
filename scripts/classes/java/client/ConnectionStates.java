package client;

import common.Internals;
import common.Recording;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** Replaces the map in ClusterConnectionStates, and looks for changed states at each access. */
final class ConnectionStates extends HashMap<String, Object> {
  /** The node of the last access. A backoff that is computed next belongs to it. */
  int currentNode;

  private final Recording recording;
  private final Map<Integer, String> seen = new TreeMap<>();

  ConnectionStates(Recording recording) {
    this.recording = recording;
    recording.addObserver(this::recordChanges);
  }

  @Override
  public Object get(Object id) {
    recording.observe();
    currentNode = Integer.parseInt((String) id);
    return super.get(id);
  }

  @Override
  public Object put(String id, Object state) {
    Object previous = get(id);
    seen.putIfAbsent(currentNode, "ABSENT");
    super.put(id, state);
    recording.observe();
    return previous;
  }

  @Override
  public Object remove(Object id) {
    recording.observe();
    Object previous = super.remove(id);
    recording.observe();
    return previous;
  }

  private void recordChanges() {
    for (var entry : seen.entrySet()) {
      Object node = super.get(entry.getKey().toString());
      String to = node == null ? "ABSENT" : Internals.get(node, "state").toString();
      String from = entry.setValue(to);
      if (!from.equals(to)) recording.event("STATE", entry.getKey(), from, to);
    }
  }
}
