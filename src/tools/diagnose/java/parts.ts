// The settings, values and events that the tables of the Java messages share.

import type { DiagnosisContext, ImpliedValues, JavaMessage } from '../types.ts'
import { exactly } from '../values.ts'

export const MAX_BLOCK = 'max.block.ms'
export const REQUEST = 'request.timeout.ms'
export const API = 'default.api.timeout.ms'
export const POLL = 'max.poll.interval.ms'
export const SESSION = 'session.timeout.ms'
export const REBALANCE = 'rebalance.timeout.ms'
export const SETUP = 'socket.connection.setup.timeout.ms'
export const FETCH = 'controller.quorum.fetch.timeout.ms'

/** KAFKA-19294 changed it (BrokerServer.startup). */
export const HEARTBEAT_WAIT =
  'Since Kafka 3.9.2 and 4.0.1, a broker waits one heartbeat interval for the response to a heartbeat. In 4.0.0 and before 3.9.2, it waits for half of the session timeout.'

export const blocked = (ms: number): ImpliedValues => ({ [MAX_BLOCK]: exactly(ms) })
export const called = (ms: number): ImpliedValues => ({
  [API]: exactly(ms, 'The application may have passed its own timeout to the call instead.'),
})
export const requested = (_: number, timeout: number): ImpliedValues => ({ [REQUEST]: exactly(timeout) })

/** ExponentialBackoff, with a jitter of 20%. The default gives 10 s, 20 s and then 30 s. */
export function setupTimeout(ms: number): ImpliedValues {
  const [min, max] = [Math.floor(ms / 1.2), Math.ceil(ms / 0.8)]
  const fitsDefault = [10_000, 20_000, 30_000].some((each) => min <= each && each <= max)
  const note =
    'This range applies to a first connection attempt. Kafka varies the timeout at random by up to 20%, and doubles it after each failure.'
  return { [SETUP]: { min, max, likely: fitsDefault ? 10_000 : Number(ms.toPrecision(1)), note } }
}

/** KafkaAdminClient gives a request what is left of its call, or 1 hour. Servers and JoinGroup have other timeouts. */
export const OTHER_TIMEOUT = /AdminClient|timeout: 3600000ms|RaftManager|ChannelManager|JOIN_GROUP/

/**
 * The variants of a message about the timeout of a call. Before the release `since`, request.timeout.ms limited the call,
 * and it still limits the admin client's own metadata call. Only later releases add the name of the call or its tries.
 */
export function byRelease(since: string, message: JavaMessage): JavaMessage[] {
  const { run: _, ...withoutRun } = message
  return [
    {
      ...withoutRun,
      id: `${message.id}-request`,
      applies: ({ isBefore, text }) => isBefore(since) || /(?:Call: |callName=)fetchMetadata/.test(text),
      settings: [REQUEST],
    },
    { ...message, applies: ({ isSince, text }) => isSince(since) || /Call: |tries=/.test(text) },
    { ...message, timerNote: `This timer applies since Kafka ${since}. In an older client, the timer is ${REQUEST}.` },
  ]
}

export const isOfWorker = ({ text }: { readonly text: string }): boolean => text.includes('[Worker ')
/** Sender repeats the error of a retry in a second line. A wrapped line can have further spaces. */
export const isNoRepetition = ({ text }: DiagnosisContext): boolean =>
  !text.replaceAll(' ', '').includes('Receivedinvalidmetadataerror')
export const isRaft = ({ text }: { readonly text: string }): boolean => text.includes('[RaftManager')
export const isOfBootstrap = ({ numbers: [node] }: { readonly numbers: readonly number[] }): boolean => node < 0
export const hasTimedOut = ({ numbers: [sent, timeout], followsTimeout }: DiagnosisContext): boolean =>
  sent >= timeout || followsTimeout
export const cancelled = (api: string): RegExp =>
  new RegExp(`in-flight ${api} request .{0,160}? since send: (\\d+)ms,.{0,40}? request timeout: (\\d+)ms`)

export const metadataTimesOut = [
  { rule: 'send-timed-out' },
  { rule: 'send-timed-out-fetch' },
  { rule: 'send-timed-out-topic' },
]
export const requestTimesOut = [{ rule: 'request-timed-out' }]
export const callTimesOut = [{ rule: 'api-timed-out' }, { rule: 'api-timed-out-request' }]
export const disconnected = { kind: 'COMPLETED', word: 'disconnected' }
export const timedOut = { kind: 'COMPLETED', word: 'timedOut' }
/** The run shows how the quorum loses its leader. It has no broker that waits for one. */
export const withoutActiveController = { situation: 'quorum', endsIn: [{ rule: 'check-quorum-expired' }] } as const

/** `keywords` are separated by `|`. An exception has its colon, since code and comments name exceptions too. */
export const withoutTimer = (keywords: string, message: Omit<JavaMessage, 'keyword' | 'settings'>): JavaMessage[] =>
  keywords.split('|').map((keyword) => ({ keyword, settings: [], ...message }))

export const timesInFlight = { elapsed: /since send: (\d+)ms/, limit: /request timeout: (\d+)ms/ }
