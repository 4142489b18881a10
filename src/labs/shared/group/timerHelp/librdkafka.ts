// Where the texts of a group's timers differ for librdkafka consumers. The coordinator's timers keep their sources.

import type { TimerHelp, TimerHelps } from '../../../../base/core/timerHelp.ts'
import { LIBRDKAFKA_NAME } from '../../../../base/kafka/clients.ts'
import type { GroupTimerId } from '../timers.ts'

type Texts = Partial<TimerHelp> & Pick<TimerHelp, 'source'>

const ofConsumer: { readonly [id in GroupTimerId]?: Texts } = {
  poll: {
    starts: 'again in each poll(), so it runs while the application processes a record.',
    relation:
      'This timer detects a slow application, while the session timeout detects a crash. Heartbeats continue while the application processes a record.',
    log: 'Application maximum poll interval (300000ms) exceeded by 12ms',
    source: 'rd_kafka_cgrp_max_poll_interval_check_tmr_cb',
  },
  commit: {
    starts: 'never. librdkafka has no timeout for a whole commit.',
    stops: 'never.',
    expiry:
      'A commit fails when its request fails. Without a coordinator, the commit waits for session.timeout.ms, and fails with _WAIT_COORD.',
    relation: 'socket.timeout.ms limits each request. The time also counts against max.poll.interval.ms.',
    source: 'rd_kafka_commit, rd_kafka_cgrp_defer_offset_commit',
  },
  'auto-commit': {
    expiry:
      'A background thread commits the stored offsets that are new. By default, they include the record that the application is still processing.',
    relation:
      'After a crash, the next owner of the partition skips an unfinished record if it was committed, and repeats the records since the last commit. A value of 0 turns this timer off.',
    source: 'rd_kafka_cgrp_offset_commit_tmr_cb',
  },
  'join-backoff': {
    default: '1 s, or 2 s after a rejected JoinGroup. No setting changes it',
    source: 'rd_kafka_cgrp_join_state_serve',
  },
}

const inClassicProtocol: typeof ofConsumer = {
  session: {
    expiry:
      'The coordinator removes the member and starts a rebalance. The consumer also ends its own session after this long without a successful heartbeat. It then stops reading, and joins as a new member.',
    relation:
      'A new coordinator still lists the consumer under its old member ID, so the consumer can join only when the old session has expired there too. A heartbeat request times out after this time, or after socket.timeout.ms if that is shorter.',
    log: 'Consumer group session timed out (in join-state steady) after 45000 ms without a successful response from the group coordinator',
    source: 'rd_kafka_cgrp_session_timeout_check',
  },
  heartbeat: {
    relation: 'It should be at most a third of session.timeout.ms. librdkafka does not check that.',
    source: 'rd_kafka_cgrp_heartbeat',
  },
}

const inConsumerProtocol: typeof ofConsumer = { heartbeat: { source: 'rd_kafka_cgrp_consumer_group_heartbeat' } }

const withoutOrigin = { log: undefined, since: undefined, kip: undefined, tooShort: undefined, tooLong: undefined }

/** `ofJava` has the texts of the same timers with Java consumers. */
export function librdkafkaGroupHelp(ofJava: TimerHelps<GroupTimerId>, isClassic: boolean): TimerHelps<GroupTimerId> {
  const own = { ...ofConsumer, ...(isClassic ? inClassicProtocol : inConsumerProtocol) }
  const helps = { ...ofJava }
  for (const id of Object.keys(own) as GroupTimerId[])
    helps[id] = { ...ofJava[id], ...withoutOrigin, ...own[id], sourceIn: LIBRDKAFKA_NAME }
  return helps
}
