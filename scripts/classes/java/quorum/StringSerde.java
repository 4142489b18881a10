package quorum;

import java.nio.charset.StandardCharsets;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.protocol.Readable;
import org.apache.kafka.common.protocol.Writable;
import org.apache.kafka.server.common.serialization.RecordSerde;

/** The format of appended records: ASCII text. */
final class StringSerde implements RecordSerde<String> {
  @Override
  public int recordSize(String text, ObjectSerializationCache cache) {
    return text.length();
  }

  @Override
  public void write(String text, ObjectSerializationCache cache, Writable output) {
    output.writeByteArray(text.getBytes(StandardCharsets.US_ASCII));
  }

  @Override
  public String read(Readable input, int size) {
    return new String(input.readArray(size), StandardCharsets.US_ASCII);
  }
}
