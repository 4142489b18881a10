package common;

/** Ends a case that cannot be recorded. This is an Error, because Sender.run catches exceptions. */
public final class Unrecordable extends Error {
  public Unrecordable(String reason) {
    super(reason);
  }
}
