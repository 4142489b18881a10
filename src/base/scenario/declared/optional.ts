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
export const MAX_REVIEW_FAILURES = 20

export const MAX_DELAY_MS = limits.untilMs / 4

const proposal = record(
  {
    variant: index({
      name: 'The variant',
      help: 'The index of the variant that the proposal changes. The first variant is 0.',
      max: limits.variants - 1,
      default: 0,
      mayBeMissing: true,
    }),
    set: typedTexts({
      of: 'changes',
      help: 'The new values, such as "delivery.timeout.ms=20 s". With an empty list, the proposal is to keep all settings as they are.',
      max: MAX_PROPOSED,
    }),
  },
  { help: 'The changes that are proposed for one variant.', head: ['variant'] },
)

export const optionalFields = {
  /** Its link name. A later release can have presets that this one lacks, so any name is accepted. */
  preset: text(limits.nameLength, {
    help: 'The built-in example (preset) from which this scenario was made, or "new" for a system that the page describes in a sentence.',
    omit: '',
  }),
  vary: typedTexts({
    of: 'inputs',
    help: 'The inputs that a sweep varies, such as "linger.ms=0..100" or "acks=1,all".',
    max: limits.axes,
  }),
  requirements: typedTexts({
    of: 'requirements',
    help: 'The conditions that a sweep and "timeout-lab verify" check, such as "leaderless <= 7 s with fault 2".',
    max: limits.requirements,
    linkKey: 'require',
  }),
  bothSides: record(
    {
      timeout: text(limits.questionLength, {
        help: 'The timeout whose values are tested, such as "session.timeout.ms".',
        default: '',
      }),
      limit: duration({
        name: 'The limit',
        help: 'The longest wait that you can accept after a real failure.',
        min: 1,
        max: limits.untilMs,
      }),
      delay: duration({
        name: 'The delay',
        help: 'The length of a harmless delay that the timeout must tolerate, such as a short freeze. Without this field, an example length is used.',
        min: 0,
        max: MAX_DELAY_MS,
      }),
      faultsAre: choice(['failure', 'delay', 'unused'], {
        help: 'How the test uses the scenario’s own faults: as the real failure, as the harmless delay, or not at all.',
      }),
      proposed: duration({
        name: 'The proposed value',
        help: 'A value of the timeout that you propose. The chart marks it.',
        min: 1,
        max: limits.untilMs,
      }),
      variant: index({
        name: 'The variant',
        help: 'The index of the only variant to test. The first variant is 0.',
        max: limits.variants - 1,
      }),
    },
    {
      help: 'Tests the values of one timeout against two risks. If the timeout is too long, a real failure is noticed late. If it is too short, it expires during a harmless delay.',
    },
  ),
  note: text(limits.noteLength, {
    help: 'A note for readers of the result, for example about values that you have assumed.',
    omit: '',
  }),
  unsimulated: typedTexts({
    of: 'settings',
    help: 'The names of settings that the system has, but that are not simulated. The result mentions them.',
    max: MAX_UNSIMULATED,
  }),
  unsimulatedValues: typedTexts({
    of: 'values',
    help: 'The values of those settings in "unsimulated" that set a limit, such as "transaction.timeout.ms=10000", or that a file has in the wrong place, such as "min.insync.replicas=2 in producer".',
    max: MAX_UNSIMULATED,
  }),
  assume: typedTexts({
    of: 'settings',
    help: 'The settings in "unsimulated" that you assume to have no effect. Without that assumption, a requirement that such a setting could affect is reported as not tested.',
    max: MAX_UNSIMULATED,
  }),
  keep: typedTexts({
    of: 'settings',
    help: 'The settings and components that a proposed change must leave as they are, such as "acks" or "brokers".',
    max: MAX_UNSIMULATED,
  }),
  targets: record(
    {
      producer: choice(['librdkafka'], {
        help: 'The producer’s client library, in each variant that does not name its own library.',
      }),
      consumers: choice(['librdkafka'], {
        help: 'The consumers’ client library, in each variant that does not name its own library.',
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
        help: 'The socket.timeout.ms of a librdkafka producer, for a producer whose requests time out sooner because of message.timeout.ms.',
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
      producerFile: choice(springFiles, {
        help: 'Whether the producer’s Spring Boot settings are in a file or in environment variables.',
      }),
      consumerFile: choice(springFiles, {
        help: 'Whether the consumers’ Spring Boot settings are in a file or in environment variables.',
      }),
      ...placeFields,
    },
    {
      help: 'The client libraries and the platform that your system uses. Runs and proposed changes then use the setting names, defaults and allowed values of those libraries and that platform.',
      check: (targets) => (Object.keys(targets).length > 0 ? targets : undefined),
    },
  ),
  example: flag({
    help: 'Whether a review still uses the settings of the example system, and not your own.',
    omit: false,
  }),
  assumedSizes: typedTexts({
    of: 'sizes',
    help: 'The sizes that a review has assumed because you did not state them, such as "nodes=3". An entry applies only while the system still has that value.',
    max: MAX_REVIEW_FAILURES,
  }),
  review: record(
    {
      without: typedTexts({
        of: 'failures',
        help: 'The ids of the failures that the review leaves out.',
        max: MAX_REVIEW_FAILURES,
      }),
      with: typedTexts({
        of: 'failures',
        help: 'The ids of the optional failures that the review also tests.',
        max: MAX_REVIEW_FAILURES,
      }),
      lengths: typedTexts({
        of: 'lengths',
        help: 'How long a failure lasts, such as "broker-pauses=40 s".',
        max: MAX_REVIEW_FAILURES,
      }),
      own: typedTexts({
        of: 'failures',
        help: 'Groups of the scenario’s own faults, such as "faults 1 and 2". The review tests each group as one failure. All other enabled faults together form one more failure.',
        max: MAX_REVIEW_FAILURES,
      }),
      ifFailing: typedTexts({
        of: 'failures',
        help: 'The ids of optional failures that the review tests, but shows only if the system does not pass.',
        max: MAX_REVIEW_FAILURES,
      }),
    },
    {
      help: 'The failures that a review tests.',
      check: (failures) => (Object.keys(failures).length > 0 ? failures : undefined),
    },
  ),
  proposals: list(() => proposal, {
    of: 'proposals',
    help: 'Your own changes for a review to test. The review then does not search for changes itself.',
    max: limits.variants,
    letter: 'proposal',
    check: (all) => (all.length > 0 ? all : undefined),
  }),
  steps: stepsField,
  view: viewField,
}
