// The fields of a scenario that say what to ask of its runs, and how to present them.

import { INT_MAX } from '../../kafka/settings/numberLimits.ts'
import { list } from '../fields/lists.ts'
import { record } from '../fields/records.ts'
import { choice, count, duration, flag, index, text } from '../fields/scalars.ts'
import { limits } from '../limits.ts'
import { placeFields } from './places.ts'
import { MAX_PROPOSED, typedTexts } from './typedTexts.ts'
import { stepsField, viewField } from './view.ts'

export const springFiles = ['spring', 'spring-environment'] as const

export const MAX_UNSIMULATED = 100
export const MAX_REVIEW_ROWS = 20

export const MAX_DELAY_MS = limits.untilMs / 4

const proposal = record(
  {
    variant: index({
      name: 'The variant',
      help: 'The variant that it changes. The first is 0.',
      max: limits.variants - 1,
      default: 0,
      mayBeMissing: true,
    }),
    set: typedTexts({
      of: 'changes',
      help: 'The new values, such as "delivery.timeout.ms=20 s". Without any, the proposal is to change nothing.',
      max: MAX_PROPOSED,
    }),
  },
  { help: 'The changes that are proposed for one variant.', head: ['variant'] },
)

export const optionalFields = {
  /** Its link name. A later release can have presets that this one lacks, so any name is accepted. */
  preset: text(limits.nameLength, { help: 'The preset that the scenario was edited from.', omit: '' }),
  vary: typedTexts({
    of: 'inputs',
    help: 'The inputs that a sweep varies, such as "linger.ms=0..100" or "acks=1,all".',
    max: limits.axes,
  }),
  requirements: typedTexts({
    of: 'requirements',
    help: 'What must hold in a sweep and in "timeout-lab verify", such as "leaderless <= 7 s with fault 2".',
    max: limits.requirements,
    linkKey: 'require',
  }),
  bothSides: record(
    {
      timeout: text(limits.questionLength, { help: 'The timeout, such as "session.timeout.ms".', default: '' }),
      limit: duration({
        name: 'The limit',
        help: 'The longest wait that is allowed after the failure.',
        min: 1,
        max: limits.untilMs,
      }),
      delay: duration({
        name: 'The delay',
        help: 'The length of the passing delay. By default, an example.',
        min: 0,
        max: MAX_DELAY_MS,
      }),
      faultsAre: choice(['failure', 'delay', 'unused'], { help: 'The side that the scenario’s own faults stand for.' }),
      proposed: duration({
        name: 'The proposed value',
        help: 'A value that the chart marks.',
        min: 1,
        max: limits.untilMs,
      }),
      variant: index({
        name: 'The variant',
        help: 'The only variant that is tested. The first is 0.',
        max: limits.variants - 1,
      }),
    },
    {
      help: 'A sweep tests both sides of a timeout: the failure that it detects, and the passing delay that it must outlast.',
    },
  ),
  note: text(limits.noteLength, { help: 'What a reader of the result must know, such as assumed values.', omit: '' }),
  unsimulated: typedTexts({
    of: 'settings',
    help: 'The names of settings that the system has, but that are not simulated. The result mentions them.',
    max: MAX_UNSIMULATED,
  }),
  unsimulatedValues: typedTexts({
    of: 'values',
    help: 'The limits among those settings, such as "transaction.timeout.ms=10000".',
    max: MAX_UNSIMULATED,
  }),
  assume: typedTexts({
    of: 'settings',
    help: 'The settings of "unsimulated" that are assumed to have no effect, so that a requirement can hold.',
    max: MAX_UNSIMULATED,
  }),
  keep: typedTexts({
    of: 'settings',
    help: 'The settings and components that no proposed change may touch, such as "acks" or "brokers".',
    max: MAX_UNSIMULATED,
  }),
  targets: record(
    {
      producer: choice(['librdkafka'], {
        help: 'The library of the producer in each variant that does not choose one.',
      }),
      consumers: choice(['librdkafka'], {
        help: 'The library of the consumers in each variant that does not choose one.',
      }),
      brokers: choice(['strimzi', 'msk'], { help: 'The platform that runs the brokers.' }),
      ackTimeout: duration({
        name: 'The acknowledgment timeout',
        help: 'The request.timeout.ms of a librdkafka producer: how long a leader waits for its followers.',
        min: 1,
        max: 900_000,
      }),
      socketTimeout: duration({
        name: 'The socket timeout',
        help: 'The socket.timeout.ms of a librdkafka producer, if its message.timeout.ms ends a request sooner.',
        min: 1,
        max: 300_000,
      }),
      queueRecords: count({
        name: 'The queue limit',
        help: 'The queue.buffering.max.messages of a librdkafka producer. 0 means no limit.',
        min: 0,
        max: INT_MAX,
      }),
      topic: choice(['strimzi'], { help: 'The platform that manages the topic.' }),
      producerFile: choice(springFiles, { help: 'Where Spring Boot has the settings of the producer.' }),
      consumerFile: choice(springFiles, { help: 'Where Spring Boot has the settings of the consumers.' }),
      ...placeFields,
    },
    {
      help: 'The clients and the platform of a system. Runs and proposed changes have their keys, defaults and ranges.',
      check: (targets) => (Object.keys(targets).length > 0 ? targets : undefined),
    },
  ),
  example: flag({ help: 'The system of a review still has the settings of the example.', omit: false }),
  assumedSizes: typedTexts({
    of: 'sizes',
    help: 'The sizes of a reviewed system that nobody has stated, such as "nodes=3". Each counts while the system has that value.',
    max: MAX_REVIEW_ROWS,
  }),
  review: record(
    {
      without: typedTexts({ of: 'failures', help: 'The ids of the rows to leave out.', max: MAX_REVIEW_ROWS }),
      with: typedTexts({ of: 'failures', help: 'The ids of the optional rows to add.', max: MAX_REVIEW_ROWS }),
      lengths: typedTexts({
        of: 'lengths',
        help: 'How long a failure lasts, such as "broker-pauses=40 s".',
        max: MAX_REVIEW_ROWS,
      }),
      own: typedTexts({
        of: 'failures',
        help: 'Rows of the scenario’s own faults, such as "faults 1 and 2". All other faults that are on form 1 row.',
        max: MAX_REVIEW_ROWS,
      }),
      ifFailing: typedTexts({
        of: 'failures',
        help: 'The ids of the optional rows that are tested, but shown only if they fail.',
        max: MAX_REVIEW_ROWS,
      }),
    },
    { help: 'The rows of a review.', check: (rows) => (Object.keys(rows).length > 0 ? rows : undefined) },
  ),
  proposals: list(() => proposal, {
    of: 'proposals',
    help: 'The changes that a review tests in place of those that it would search for.',
    max: limits.variants,
    letter: 'proposal',
    check: (all) => (all.length > 0 ? all : undefined),
  }),
  steps: stepsField,
  view: viewField,
}
