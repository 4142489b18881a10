// Replays the layer client-producer-caller: what an application sees when a real KafkaProducer's broker accepts
// connections but never responds, and how constructors validate a set of properties.

import { seededRandomSource } from '../../../../base/core/engine/randomSource.ts'
import {
  type EventIndex,
  eventsOfKind,
  fieldOf,
  kindOf,
  type Trace,
  timeOf,
  wordAt,
} from '../../../../base/core/trace/trace.ts'
import { clientReleases, isAtLeastVersion } from '../../../../base/kafka/releases.ts'
import type { Properties } from '../../../../base/kafka/settings/crossValidation.ts'
import { type ExplainedField, validateWithMessages } from '../../../../base/kafka/settings/messages.ts'
import { settingOf } from '../../../../base/kafka/settings/settings.ts'
import { runClient } from '../../../../labs/client/requests/run.ts'
import type { MemoryConfig } from '../../../../simulation/client/input/world.ts'
import { CALLBACK, PARTITIONS, THREW } from '../../../../simulation/client/trace/producerEvents.ts'
import { type Event, firstDifference, type NotBuilt, type Recording, type Replay } from '../recording.ts'
import { isConsumerOrAdminCase, replayCallerConsumer } from './callerConsumer.ts'
import { type ProducerInput, producerBehaviorIds, worldOf } from './producer.ts'

type Input = { readonly what: string; readonly config: Properties }

/** Longer than any timeout in these cases, in ms. */
const UNTIL = 600_000

/** The release that a variant was recorded from. */
export const recordedReleases: { readonly [variant: string]: string } = {
  'no-request-timeout': '0.8.2',
  'kip-19-shipped': '0.9',
  'client-1.1.1': '1.1',
  'client-2.0.1': '2.0',
  'client-2.1.1': '2.1',
  'client-2.7.0': '2.7',
  'client-3.4.1': '3.4',
  'current-request-timeout': '3.9',
  'current-request-timeout-4': '4.4',
}

/** The replay function of a case, by the prefix of its `what`. */
const replays: { readonly [what: string]: (recording: Recording, input: Input) => Event | NotBuilt } = {
  'KafkaProducer.send()': replaySend,
  'KafkaProducer.partitionsFor()': replayPartitionsFor,
  'BufferPool.allocate()': replayAllocate,
  'new KafkaProducer': replayConstructor,
}

export const replayClientProducerCaller: Replay = (recording) => {
  const input = recording.input as Input
  if (isConsumerOrAdminCase(input.what)) return replayCallerConsumer(recording)
  const replay = replays[Object.keys(replays).find((what) => input.what.startsWith(what)) ?? '']
  if (!replay) return { what: 'not built', reason: `${input.what} is not simulated.` }
  const returned = replay(recording, input)
  return 'what' in returned ? returned : firstDifference('events', recording.events, [returned])
}

/** send() without metadata, optionally interrupted by close(0) from another thread. */
function replaySend(recording: Recording, input: Input): Event {
  const closes = input.what.includes('close(0)') ? [[400, 'close', 0] as const] : []
  return sendOutcome(traceOf(recording, input, { calls: [[0, 'send', 0], ...closes] }), 0)
}

/** partitionsFor() without metadata. */
function replayPartitionsFor(recording: Recording, input: Input): Event {
  const trace = traceOf(recording, input, { calls: [[0, 'partitionsFor']] })
  const event = eventsOfKind(trace, PARTITIONS).at(0)
  if (event === undefined) return BLOCKS_FOREVER
  const outcome = wordAt(trace, event, 'outcome')
  return outcome === 'ok' ? [timeOf(trace, event), 'RETURN', 'ok'] : [timeOf(trace, event), 'RETURN', 'thrown', outcome]
}

/**
 * allocate() of all buffer memory while it is in use, or of more than buffer.memory. Each allocation is a batch of one
 * record. allocate() throws the exception that send() returns in a future.
 */
function replayAllocate(recording: Recording, input: Input): Event {
  const total = Number(input.config['buffer.memory'])
  const isMore = input.what.endsWith('of more than buffer.memory')
  const memory: MemoryConfig = {
    total,
    batchSize: isMore ? total + 1 : total,
    recordSize: 1,
    header: 0,
    blocks: !input.what.includes('block.on.buffer.full=false'),
  }
  const calls: ProducerInput['calls'] = [[0, 'send', 0], ...(isMore ? [] : [[0, 'send', 0] as const])]
  const trace = traceOf(recording, input, { calls, recordsPerBatch: 1, start: 'fresh' }, memory)
  const [at, , , ...outcome] = sendOutcome(trace, calls.length - 1)
  return outcome.length === 0 ? BLOCKS_FOREVER : [at, 'RETURN', 'thrown', ...outcome]
}

type CallerOptions = Pick<ProducerInput, 'calls'> &
  Partial<Pick<ProducerInput, 'recordsPerBatch'>> & { readonly start?: ProducerInput['metadata']['start'] }

/** Runs a producer whose only broker accepts connections but never responds. */
function traceOf({ variant }: Recording, { config }: Input, options: CallerOptions, memory?: MemoryConfig): Trace {
  const id = producerBehaviorIds[variant]
  const release = recordedReleases[variant]
  const { calls, recordsPerBatch = null, start = 'bootstrap' } = options
  const effective = { ...config, ...validateWithMessages(release, config).effective }
  const maxBlock = Number(effective['max.block.ms'] ?? effective['metadata.fetch.timeout.ms'] ?? 60_000)
  const settings = { ...config, 'max.block.ms': maxBlock, 'metadata.fetch.timeout.ms': maxBlock }
  const world = worldOf(
    {
      until: UNTIL,
      selectOvershootMs: 1,
      apiVersions: false,
      kernelTimeoutMs: null,
      settings: { ...defaults, ...numbers(settings) },
      partitions: 1,
      recordsPerBatch,
      brokers: [{ id: 0, boot: -1, timeline: [{ at: 0, mode: 'mute' }] }],
      leaders: [[0, [0]]],
      metadataLagMs: 0,
      errors: [],
      metadata: { start, order: [start === 'fresh' ? 0 : -1] },
      retryDraws: 'each',
      offsets: null,
      calls,
      polls: false,
    },
    id,
    memory,
  )
  return runClient(world, seededRandomSource(1, true)).trace
}

/** The default network settings for these cases. */
const defaults = {
  'max.in.flight.requests.per.connection': 5,
  'request.timeout.ms': 30_000,
  'reconnect.backoff.ms': 50,
  'reconnect.backoff.max.ms': 1_000,
  'socket.connection.setup.timeout.ms': 10_000,
  'socket.connection.setup.timeout.max.ms': 30_000,
  'retry.backoff.ms': 100,
  'retry.backoff.max.ms': 1_000,
  'metadata.max.age.ms': 300_000,
}

const numbers = (config: Properties): { [key: string]: number } =>
  Object.fromEntries(Object.entries(config).map(([key, value]) => [key, Number(value)]))

const BLOCKS_FOREVER: Event = [0, 'RETURN', 'blocks for ever']

/** The outcome of a send(). */
function sendOutcome(trace: Trace, record: number): Event {
  const event = eventsOfKind(trace, THREW, CALLBACK).find((each) => fieldOf(trace, each, 'record') === record)
  if (event === undefined) return BLOCKS_FOREVER
  return [timeOf(trace, event), 'RETURN', isThrown(trace, event) ? 'thrown' : 'future', wordAt(trace, event, 'outcome')]
}

const isThrown = (trace: Trace, event: EventIndex): boolean => kindOf(trace, event) === THREW

/** new KafkaProducer: the exception, or the effective values of the settings that the recorder queried. */
function replayConstructor({ variant, events }: Recording, { config }: Input): Event | NotBuilt {
  const release = recordedReleases[variant]
  const unsupported = Object.keys(config).find((key) => !settingOf(release, key))
  if (unsupported) return { what: 'not built', reason: `${unsupported} is not a supported setting.` }
  const { verdict, effective, fields } = validateWithMessages(release, config)
  if (verdict === 'rejected') return [0, 'RETURN', 'rejected', ...exceptionChain(release, fields)]
  const requested = (events[0] ?? []).slice(3).filter((_, i) => i % 2 === 0)
  return [0, 'RETURN', 'accepted', ...requested.flatMap((key) => [key, effective[String(key)] ?? config[String(key)]])]
}

/**
 * The exception and its cause. A single invalid value is rejected during parsing. An invalid combination of settings is
 * rejected by the constructor.
 */
function exceptionChain(release: string, fields: readonly ExplainedField[]): readonly (string | null)[] {
  const isReadFirst = fields.some(({ refusal }) => refusal !== undefined && refusal !== 'X2' && refusal !== 'X6')
  const requested = clientReleases.find(({ id }) => id === release)
  // Since 2.5, ProducerConfig itself validates the settings that idempotence depends on.
  const byConfig =
    fields.some(({ refusal }) => refusal === 'X6') && requested !== undefined && isAtLeastVersion(requested, '2.5.0')
  return isReadFirst || byConfig ? ['ConfigException', null] : ['KafkaException', 'ConfigException']
}
