// The texts and sources of the rules of a group that librdkafka's consumers share with those of the Java client.

import { inLibrdkafka, type OwnRuleTexts } from '../../client/events/librdkafkaRuleTexts.ts'

const JOIN = 'cgrp_join_state_serve'
const COMMIT = 'cgrp_offsets_commit'

export const librdkafkaGroupRuleTexts: OwnRuleTexts = {
  'heartbeat-interval': inLibrdkafka('cgrp_heartbeat'),
  'max-poll-interval': inLibrdkafka(
    'cgrp_max_poll_interval_check_tmr_cb',
    'A background thread checks the time since the last poll(). When that time exceeds max.poll.interval.ms, the consumer gives up its partitions.',
  ),
  'max-poll-records': inLibrdkafka(
    'consumer_poll',
    'Each poll() returns one record. The simulation treats many quick polls as a single step.',
  ),
  'join-backoff': inLibrdkafka(JOIN, 'A consumer joins at most once a second. No setting changes that.'),
  'join-group': inLibrdkafka(JOIN, 'A consumer joins the group, and applies its assignment.'),
  'eager-revoke': inLibrdkafka('cgrp_revoke_all_rejoin'),
  'not-a-member': inLibrdkafka('cgrp_op_handle_OffsetCommit'),
  'consumer-closing': inLibrdkafka(
    'consumer_close',
    'With auto-commit, close() commits the offsets. The consumer then leaves the group, if it knows its coordinator. A static member (one with group.instance.id) stays, and keeps its partitions until its session times out.',
  ),
  'remain-in-group': inLibrdkafka(
    'destroy_flags',
    'A consumer that is destroyed without a close does not leave its group.',
  ),
  'since-auto-commit': inLibrdkafka(
    'cgrp_offset_commit_tmr_cb',
    'The new owner of a partition starts at the committed offset.',
  ),
  'since-sync-commit': inLibrdkafka(COMMIT),
  'slow-commit': inLibrdkafka('commit', 'commit() blocks until the coordinator responds.'),
  'commit-timeout': inLibrdkafka(COMMIT, 'The commit fails. The simulated application ignores that and polls again.'),
  'commit-first': inLibrdkafka(COMMIT, 'With auto-commit, a member commits before it gives up its partitions.'),
  'session-limits': { description: 'The coordinator rejects a session timeout outside its limits.' },
  prefetched: inLibrdkafka(
    'consumer_poll',
    'A removed consumer can still get records until it learns that it was removed.',
  ),
}
