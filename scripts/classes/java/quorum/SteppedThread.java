package quorum;

import java.util.concurrent.Semaphore;

/**
 * A thread that runs only while its caller waits for it.
 *
 * <p>KafkaRaftClient.poll blocks in its middle, so each node needs a stack of its own. Only 1
 * thread runs at a time, so a case needs no locks and always has the same result.
 */
final class SteppedThread {
  private static final class Killed extends Error {}

  boolean ended;

  /** What ended the thread, or null. */
  Throwable failure;

  private final Semaphore ownTurn = new Semaphore(0);
  private final Semaphore callersTurn = new Semaphore(0);
  private boolean killed;

  SteppedThread(Runnable body) {
    var thread = new Thread(() -> run(body));
    thread.setDaemon(true);
    thread.start();
  }

  private void run(Runnable body) {
    try {
      awaitTurn();
      body.run();
    } catch (Throwable thrown) {
      failure = thrown;
    }
    ended = true;
    callersTurn.release();
  }

  /** Runs the thread until it suspends itself or ends. */
  void resume() {
    ownTurn.release();
    callersTurn.acquireUninterruptibly();
  }

  void suspend() {
    callersTurn.release();
    awaitTurn();
  }

  void kill() {
    killed = true;
    if (!ended) resume();
  }

  private void awaitTurn() {
    ownTurn.acquireUninterruptibly();
    if (killed) throw new Killed();
  }
}
