import client.ClientCase;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import common.Unrecordable;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import network.NetworkCase;
import network.NetworkRecorder;
import producer.ProducerCase;
import producer.ProducerRecorder;
import quorum.QuorumCase;
import quorum.QuorumRecorder;

/**
 * Reads a case from each line of stdin, and writes a line to stdout: the recording, or the reason
 * why there is none. The argument is the layer of the cases. Any other failure ends the process.
 */
public final class Main {
  private static final ObjectMapper JSON =
      new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

  public static void main(String[] args) throws IOException {
    var lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line; (line = lines.readLine()) != null; ) {
      System.out.println(JSON.writeValueAsString(record(args[0], line)));
    }
  }

  private static Map<String, Object> record(String layer, String line) throws IOException {
    try {
      return switch (layer) {
        case "client-network" ->
            new NetworkRecorder(
                    JSON.readValue(line, ClientCase.class), JSON.readValue(line, NetworkCase.class))
                .record();
        case "client-producer" ->
            new ProducerRecorder(
                    JSON.readValue(line, ClientCase.class),
                    JSON.readValue(line, ProducerCase.class))
                .record();
        case "quorum" -> new QuorumRecorder(JSON.readValue(line, QuorumCase.class)).record();
        default -> throw new IllegalArgumentException("Unknown layer: " + layer);
      };
    } catch (Unrecordable reason) {
      return Map.of("unrecordable", reason.getMessage());
    }
  }
}
