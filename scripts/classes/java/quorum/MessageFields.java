package quorum;

import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.message.BeginQuorumEpochRequestData;
import org.apache.kafka.common.message.BeginQuorumEpochResponseData;
import org.apache.kafka.common.message.EndQuorumEpochRequestData;
import org.apache.kafka.common.message.EndQuorumEpochResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.UpdateRaftVoterRequestData;
import org.apache.kafka.common.message.UpdateRaftVoterResponseData;
import org.apache.kafka.common.message.VoteRequestData;
import org.apache.kafka.common.message.VoteResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchResponse;

/** The names and fields of Raft messages, as recordings have them. */
final class MessageFields {
  static String nameOf(ApiMessage request) {
    return switch (ApiKeys.forId(request.apiKey())) {
      case FETCH -> "Fetch";
      case VOTE ->
          ((VoteRequestData) request).topics().get(0).partitions().get(0).preVote()
              ? "PreVote"
              : "Vote";
      case BEGIN_QUORUM_EPOCH -> "BQE";
      case END_QUORUM_EPOCH -> "EQE";
      case UPDATE_RAFT_VOTER -> "UpdateVoter";
      default -> throw new AssertionError("Unexpected request: " + request);
    };
  }

  static List<Object> of(ApiMessage data) {
    if (data instanceof FetchRequestData fetch) {
      var partition = fetch.topics().get(0).partitions().get(0);
      return Arrays.asList(
          partition.currentLeaderEpoch(),
          partition.fetchOffset(),
          partition.lastFetchedEpoch(),
          known(partition.highWatermark()));
    }
    if (data instanceof VoteRequestData vote) {
      var partition = vote.topics().get(0).partitions().get(0);
      return List.of(partition.replicaEpoch(), partition.lastOffset(), partition.lastOffsetEpoch());
    }
    if (data instanceof BeginQuorumEpochRequestData begin) {
      return List.of(begin.topics().get(0).partitions().get(0).leaderEpoch());
    }
    if (data instanceof EndQuorumEpochRequestData end) {
      var partition = end.topics().get(0).partitions().get(0);
      return List.of(partition.leaderEpoch(), partition.preferredSuccessors());
    }
    if (data instanceof UpdateRaftVoterRequestData update) {
      return List.of(update.currentLeaderEpoch());
    }
    return ofResponse(data);
  }

  private static List<Object> ofResponse(ApiMessage data) {
    if (data instanceof FetchResponseData fetch) return ofFetchResponse(fetch);
    if (data instanceof VoteResponseData vote) {
      if (vote.errorCode() != 0) return Arrays.asList(null, error(vote.errorCode()), null, false);
      var partition = vote.topics().get(0).partitions().get(0);
      return Arrays.asList(
          partition.leaderEpoch(),
          error(partition.errorCode()),
          known(partition.leaderId()),
          partition.voteGranted());
    }
    if (data instanceof BeginQuorumEpochResponseData begin) {
      if (begin.errorCode() != 0) return Arrays.asList(null, error(begin.errorCode()), null);
      var partition = begin.topics().get(0).partitions().get(0);
      return Arrays.asList(
          partition.leaderEpoch(), error(partition.errorCode()), known(partition.leaderId()));
    }
    if (data instanceof EndQuorumEpochResponseData end) {
      if (end.errorCode() != 0) return Arrays.asList(null, error(end.errorCode()), null);
      var partition = end.topics().get(0).partitions().get(0);
      return Arrays.asList(
          partition.leaderEpoch(), error(partition.errorCode()), known(partition.leaderId()));
    }
    return Arrays.asList(null, error(((UpdateRaftVoterResponseData) data).errorCode()));
  }

  private static List<Object> ofFetchResponse(FetchResponseData fetch) {
    if (fetch.errorCode() != 0) {
      return Arrays.asList(null, error(fetch.errorCode()), null, 0, null, null);
    }
    var partition = fetch.responses().get(0).partitions().get(0);
    int records = 0;
    for (var batch : FetchResponse.recordsOrFail(partition).batches()) {
      records += batch.countOrNull();
    }
    var diverging = partition.divergingEpoch();
    return Arrays.asList(
        partition.currentLeader().leaderEpoch(),
        error(partition.errorCode()),
        known(partition.currentLeader().leaderId()),
        records,
        known(partition.highWatermark()),
        diverging.epoch() < 0 ? null : List.of(diverging.epoch(), diverging.endOffset()));
  }

  static boolean isSuccessfulFetch(ApiMessage data) {
    return data instanceof FetchResponseData fetch
        && fetch.errorCode() == 0
        && fetch.responses().get(0).partitions().get(0).errorCode() == 0;
  }

  private static String error(short code) {
    return Errors.forCode(code).name();
  }

  /** An id or an offset, or null for the values that stand for "unknown". */
  private static Long known(long value) {
    return value < 0 || value == Long.MAX_VALUE ? null : value;
  }
}
