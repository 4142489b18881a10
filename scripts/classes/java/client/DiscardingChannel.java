package client;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Arrays;
import org.apache.kafka.common.network.NetworkSend;
import org.apache.kafka.common.network.TransferableChannel;

/** Accepts all bytes. NetworkClient sends a request only after the previous one is written. */
final class DiscardingChannel implements TransferableChannel {
  static void complete(NetworkSend send) throws IOException {
    while (!send.completed()) send.writeTo(new DiscardingChannel());
  }

  @Override
  public int write(ByteBuffer buffer) {
    int size = buffer.remaining();
    buffer.position(buffer.limit());
    return size;
  }

  @Override
  public long write(ByteBuffer[] buffers, int offset, int length) {
    return Arrays.stream(buffers, offset, offset + length).mapToLong(this::write).sum();
  }

  @Override
  public long write(ByteBuffer[] buffers) {
    return write(buffers, 0, buffers.length);
  }

  @Override
  public long transferFrom(FileChannel file, long position, long count) {
    return count;
  }

  @Override
  public boolean hasPendingWrites() {
    return false;
  }

  @Override
  public boolean isOpen() {
    return true;
  }

  @Override
  public void close() {}
}
