// A process of a real run. With "server FILE", it is a broker or a controller. Otherwise it runs clients, and takes 1
// command per line. It prints events as "TIME KIND FIELD...", and ends when its input does.

import java.io.BufferedReader;
import java.io.FileReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;

public class Main {
  static final String TOPIC = "records";
  /** Its records load the classes of the brokers and clients before the run starts. */
  static final String WARM_UP_TOPIC = "warm-up";
  static final int TICK_MS = 50;

  static final Map<String, Member> members = new HashMap<>();
  static volatile boolean hasBegun;

  interface Task {
    void run() throws Exception;
  }

  static void print(String event) {
    System.out.println(System.currentTimeMillis() + " " + event.replace('\n', ' '));
  }

  static void inThread(Task task) {
    new Thread(() -> {
      try {
        task.run();
      } catch (Throwable error) {
        while (error.getCause() != null) error = error.getCause();
        print("error " + error);
        Runtime.getRuntime().halt(1);
      }
    }).start();
  }

  static Properties load(String name) throws IOException {
    var properties = new Properties();
    try (var reader = new FileReader(name + ".properties")) {
      properties.load(reader);
    }
    return properties;
  }

  /** Reports each time that the process did not run. */
  static void watchClock() throws InterruptedException {
    while (true) {
      long before = System.currentTimeMillis();
      Thread.sleep(TICK_MS);
      long late = Math.abs(System.currentTimeMillis() - before - TICK_MS);
      if (late > 2 * TICK_MS) print("late " + late);
    }
  }

  static void execute(String[] words) {
    switch (words[0]) {
      case "prepare" -> inThread(Writer::prepare);
      case "await-isr" -> inThread(() -> Writer.awaitIsr(Integer.parseInt(words[1])));
      case "warm-up" -> inThread(Member::warmUp);
      case "begin" -> hasBegun = true;
      case "write" -> inThread(() -> Writer.write(Long.parseLong(words[1]), Long.parseLong(words[2])));
      case "join" -> inThread(members.computeIfAbsent(words[1], id -> new Member(id, words[2]))::run);
      case "slow" -> members.get(words[1]).slowBatchMs = Long.parseLong(words[2]);
      case "close", "vanish" -> members.get(words[1]).ending = words[0];
      default -> throw new IllegalArgumentException(words[0]);
    }
  }

  public static void main(String[] arguments) {
    inThread(Main::watchClock);
    if (arguments.length > 0) inThread(() -> kafka.Kafka.main(new String[] {arguments[1]}));
    inThread(() -> {
      new BufferedReader(new InputStreamReader(System.in)).lines().forEach(line -> execute(line.split(" ")));
      Runtime.getRuntime().halt(0);
    });
  }
}
