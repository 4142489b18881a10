// What can happen to any client. The table of a client says in which words it reports each, and with which timer.

import type { Client, KnownMessage } from '../types.ts'
import { elapsed, exactly } from '../values.ts'

type ClientEvent = Pick<
  KnownMessage,
  'title' | 'meaning' | 'causes' | 'process' | 'isMinor' | 'isError' | 'hasWorked' | 'run'
>

export const BROKER_IDLE = 'connections.max.idle.ms'

const sessionEnds = { situation: 'group', endsIn: [{ kind: 'REMOVED', rule: 'session-timeout' }] } as const
const requestTimesOut = [{ rule: 'request-timed-out' }]

const events = {
  refused: {
    title: 'A connection is refused',
    meaning: 'Nothing listens at the address, or there is no route to it.',
    causes: ['bootstrap', 'advertised', 'broker-down', 'old-address'],
  },
  unresolved: {
    title: 'A host name does not resolve',
    meaning: 'The name is a bootstrap address, or one that a broker advertises.',
    causes: ['dns', 'advertised', 'bootstrap'],
  },
  'connect-timeout': {
    title: 'A connection attempt times out',
    meaning: 'The attempt was neither accepted nor refused.',
    causes: ['firewall', 'advertised', 'backlog', 'old-address'],
    run: { situation: 'first send', endsIn: [{ rule: 'setup-timed-out' }] },
  },
  'handshake-timeout': {
    title: 'A new connection gets no response',
    meaning:
      'The host accepted the connection, but no broker responded. A hint at an old broker version is rarely right.',
    causes: ['broker-paused', 'empty-proxy', 'tls'],
  },
  'handshake-closed': {
    title: 'A new connection fails in its handshake',
    meaning: 'The host accepted the connection, which ended before it was ready for requests.',
    causes: ['tls', 'credentials', 'empty-proxy'],
  },
  closed: {
    title: 'The other side closes a connection',
    meaning: 'The client connects again. If no error follows, this is harmless.',
    causes: ['idle-closed', 'broker-down', 'tls', 'idle-dropped'],
  },
  'all-down': {
    title: 'The client has no connection to any broker',
    meaning: 'The brokers are down or cannot be reached, or they have closed all idle connections.',
    causes: ['bootstrap', 'idle-closed', 'broker-down', 'tls', 'advertised', 'dns', 'firewall'],
  },
  'no-bootstrap': {
    title: 'No broker returns metadata',
    meaning: 'The client has tried each address that it knows.',
    causes: ['bootstrap', 'tls', 'dns', 'firewall', 'broker-paused', 'empty-proxy', 'broker-down', 'credentials'],
    isError: true,
  },
  'not-connected': {
    title: 'The client has no connection to the broker that it needs',
    meaning: 'The request was not sent.',
    causes: ['advertised', 'broker-down', 'firewall', 'dns', 'broker-paused'],
  },
  'request-timeout': {
    title: 'A request times out',
    meaning: 'No response arrived in time. If the request was a write, it may still be in the log.',
    causes: ['broker-paused', 'idle-dropped', 'follower', 'too-fast', 'firewall'],
    run: { situation: 'records', endsIn: requestTimesOut },
  },
  'queue-timeout': {
    title: 'A request times out before it is sent',
    meaning: 'It waited behind other requests, or for a connection.',
    causes: ['too-fast', 'broker-paused', 'broker-down', 'advertised'],
  },
  'call-timeout': {
    title: 'A call reaches its deadline',
    meaning: 'The call did not end within its limit.',
    causes: ['bootstrap', 'advertised', 'broker-paused', 'tls', 'firewall', 'dns', 'too-fast'],
  },
  'metadata-timeout': {
    title: 'The producer gets no metadata of the topic',
    meaning: 'Nothing was written.',
    causes: ['no-topic', 'advertised', 'tls', 'bootstrap', 'firewall', 'dns'],
    process: 'producer',
    isError: true,
    run: {
      situation: 'first send',
      endsIn: [{ rule: 'send-timed-out' }, { rule: 'send-timed-out-topic' }],
      kafka: '3.9',
    },
  },
  'record-timeout': {
    title: 'A record times out',
    meaning: 'No leader acknowledged it in time. If it was ever sent, it may still be in the log.',
    causes: [
      'advertised',
      'broker-down',
      'firewall',
      'too-fast',
      'broker-paused',
      'min-isr',
      'no-topic',
      'bootstrap',
      'tls',
      'no-leader',
      'idle-dropped',
      'follower',
      'dns',
    ],
    process: 'producer',
    isError: true,
    run: { situation: 'records', endsIn: [{ rule: 'batch-expired' }] },
  },
  'batch-expired': {
    title: 'A batch expires in the buffer',
    meaning: 'It waited too long to be sent.',
    causes: ['advertised', 'too-fast', 'broker-down', 'broker-paused', 'idle-dropped', 'no-leader', 'firewall', 'dns'],
    process: 'producer',
    isError: true,
    run: { situation: 'records', endsIn: [{ rule: 'batch-expired-unsent' }], kafka: '2.0' },
  },
  'buffer-full': {
    title: 'The buffer of the producer is full',
    meaning: 'The record was not written.',
    causes: ['too-fast', 'no-poll', 'broker-down', 'broker-paused', 'quota'],
    process: 'producer',
    isError: true,
  },
  'leader-timeout': {
    title: 'The broker responds with REQUEST_TIMED_OUT',
    meaning: 'For a write, the leader has the records, and gave up waiting for a follower.',
    causes: ['follower', 'broker-down', 'broker-paused'],
    hasWorked: true,
  },
  'not-enough-replicas': {
    title: 'Too few replicas are in sync',
    meaning: 'A write that needs all replicas fails. If the error came after the append, the record is in the log.',
    causes: ['min-isr', 'broker-down', 'follower'],
    process: 'producer',
    hasWorked: true,
  },
  'unknown-topic': {
    title: 'The topic or partition is not known',
    meaning: 'This is normal for a moment after a topic is created.',
    causes: ['no-topic', 'no-partition', 'topic-deleted'],
  },
  'no-leader': {
    title: 'The partition has another leader, or none',
    meaning: 'This is normal for a moment after a topic is created or a broker restarts.',
    causes: ['broker-down', 'no-leader', 'leader-moved'],
  },
  'no-coordinator': {
    title: 'The coordinator is not available',
    meaning: 'A broker responds, but none serves the group. This is normal for a moment after a broker restarts.',
    causes: ['no-coordinator', 'broker-down', 'offsets-min-isr'],
    process: 'consumer',
  },
  'coordinator-lost': {
    title: 'The consumer looks for its coordinator again',
    meaning: 'The coordinator has moved, or the connection to it has failed.',
    causes: ['broker-down', 'no-coordinator', 'advertised'],
    process: 'consumer',
    isMinor: true,
  },
  'session-timeout': {
    title: 'The session of the consumer expires',
    meaning: 'No heartbeat got a response for a whole session, so the consumer joins its group again.',
    causes: ['slow-handler', 'consumer-paused', 'broker-paused', 'firewall', 'broker-down'],
    process: 'consumer',
    hasWorked: true,
    isError: true,
    run: sessionEnds,
  },
  'poll-timeout': {
    title: 'The application does not poll in time',
    meaning: 'The consumer leaves its group. Another one processes the uncommitted records again.',
    causes: ['slow-batch', 'application-hangs'],
    process: 'consumer',
    hasWorked: true,
    isError: true,
    run: { situation: 'group', endsIn: [{ kind: 'POLL_TIMEOUT' }] },
  },
  removed: {
    title: 'The consumer is no longer in its group',
    meaning:
      'It must join again, and its uncommitted records are processed again. The error is the same for each timer.',
    causes: ['slow-handler', 'slow-batch', 'consumer-paused', 'late-rejoin'],
    process: 'consumer',
    hasWorked: true,
    run: { ...sessionEnds, endsIn: [...sessionEnds.endsIn, { kind: 'POLL_TIMEOUT' }] },
  },
  rebalancing: {
    title: 'The group is rebalancing',
    meaning: 'The coordinator asks this consumer to join again. This is part of every rebalance.',
    causes: ['members-change', 'rebalance-waits'],
    process: 'consumer',
    isMinor: true,
  },
  'empty-fetch': {
    title: 'A fetch returns no records',
    meaning: 'The reader fetches again.',
    causes: ['no-records'],
    process: 'consumer',
    isMinor: true,
  },
} satisfies { readonly [id: string]: ClientEvent }

/** A pattern can capture a time for the first timer: its value in ms or in seconds, or the elapsed ms. */
type RowOptions = Partial<Pick<KnownMessage, 'pattern' | 'isGeneric' | 'meaning' | 'causes' | 'values'>> & {
  readonly number?: 'ms' | 'seconds' | 'elapsed'
  /** The row does not apply to a text that has this. */
  readonly unless?: RegExp
}

/** `clues` are separated by `|`. Of the rows with the same clue, the first that applies counts. */
export type Row = readonly [event: keyof typeof events, clues: string, timers?: readonly string[], options?: RowOptions]

/** A message has a run only if the Java client has a setting that acts like its first timer. */
export function defineClient(client: Omit<Client, 'messages'>, rows: readonly Row[]): Client {
  const messages = rows.flatMap(([event, clues, timers = [], { number, unless, ...own } = {}]) => {
    // No timer of the client closes the connection, but the broker's can.
    const settings = event === 'closed' ? [BROKER_IDLE] : timers
    const { run, ...facts }: ClientEvent = events[event]
    const [usual = 0, java] = client.timers[settings[0]] ?? []
    const rangeOf = (time: number) =>
      number === 'elapsed' ? elapsed(time, usual) : exactly(Math.round(number === 'ms' ? time : 1000 * time))
    return clues.split('|').map(
      (clue): KnownMessage => ({
        id: `${client.id}-${event}`,
        client: client.id,
        source: client.name,
        clue,
        settings,
        ...facts,
        causes: facts.causes.filter((id) => !SPECIAL_CAUSES.includes(id) || client.specialCauses.includes(id)),
        // A heartbeat or a JoinGroup has a timer of the group, which the run of a request lacks.
        ...(run &&
          java &&
          (event !== 'request-timeout' || java === 'request.timeout.ms') &&
          (event !== 'connect-timeout' || java.includes('setup')) && { run }),
        ...(number && { values: (time) => ({ [settings[0]]: rangeOf(time) }) }),
        ...(unless && { applies: ({ text }) => !unless.test(text) }),
        ...own,
      }),
    )
  })
  return { ...client, messages }
}

/** They depend on how a client is built. */
const SPECIAL_CAUSES: KnownMessage['causes'] = ['slow-handler', 'slow-batch', 'late-rejoin', 'no-poll']

/** For a clue that other software prints too. */
export const generic = { isGeneric: true } as const
