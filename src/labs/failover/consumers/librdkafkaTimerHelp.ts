// The texts of the timers that limit the requests of librdkafka's consumer.

import type { TimerHelps } from '../../../base/core/timerHelp.ts'
import type { RequestTimerId } from './librdkafkaTimers.ts'

const sourceIn = 'librdkafka 2.16'
const CLOSES = 'librdkafka notices the timeout within 1 s, and closes the connection.'

export const requestTimerHelp: TimerHelps<RequestTimerId> = {
  'consumer-fetch': {
    starts: 'when the consumer sends a fetch.',
    stops: 'when the response arrives.',
    expiry: `${CLOSES} It then looks for the leader.`,
    relation:
      'This timeout is socket.timeout.ms plus fetch.wait.max.ms. A fetch at a frozen broker can wait this long, even if the partition has a new leader.',
    log: 'Timed out FetchRequest in flight (after 60812ms, timeout #0)',
    source: 'rd_kafka_broker_fetch_toppars',
    sourceIn,
  },
  'consumer-heartbeat': {
    starts: 'when the consumer sends a heartbeat. The consumer does not send another heartbeat while it waits.',
    stops: 'when the response arrives.',
    expiry: `${CLOSES} It then looks up its coordinator.`,
    relation:
      'This timeout is as long as session.timeout.ms, so the consumer has lost its partitions when it expires. A shorter socket.timeout.ms lets the consumer find a new coordinator first.',
    log: 'Timed out HeartbeatRequest in flight (after 45310ms, timeout #0)',
    source: 'rd_kafka_HeartbeatRequest',
    sourceIn,
  },
  'consumer-versions': {
    starts: 'when a new connection sends ApiVersions.',
    stops: 'when the response arrives.',
    expiry: CLOSES,
    relation:
      'A frozen broker accepts connections, so each attempt to connect to it takes this long. With a shorter socket.timeout.ms, librdkafka gives up sooner.',
    log: 'Timed out ApiVersionRequest in flight (after 10009ms, timeout #0)',
    source: 'rd_kafka_ApiVersionRequest',
    sourceIn,
  },
}
