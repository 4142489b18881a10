// The inputs of a producer's topic and calls, and of a consumer's or admin client's call.

import {
  type ApiWorkload,
  type ConsumerCall,
  isLocalMethod,
  type ProduceCall,
} from '../../../../models/client/scenario/types.ts'
import type { Input } from '../../../../scenario/inputs/input.ts'
import { sharedInput } from '../../../../scenario/inputs/input.ts'
import type { FieldName } from '../../../../scenario/parse/fields.ts'
import { fieldBounds } from '../../../../scenario/parse/fields.ts'
import { fieldIn } from '../../../../scenario/parse/reader.ts'
import type { Scenario } from '../../../../scenario/scenario.ts'
import { limits, withWorld } from '../../../../scenario/scenario.ts'
import { consumerCallsOf, produceOf, setProduce, updateCall, updateConsumerCall } from './editCalls.ts'

type About = Pick<Input, 'label' | 'help' | 'range' | 'whenEmpty' | 'isFactor' | 'timeoutOf'>

const ofTopic = (
  name: 'partitions' | 'recordsPerBatch' | 'recordSize' | 'metadataLag',
  about: About,
  usual?: number,
): Input =>
  sharedInput({
    ...about,
    id: name,
    path: `world.workload.${name}`,
    bounds: fieldBounds[name],
    get: (scenario) => produceOf(scenario)?.[name] ?? usual,
    set: (scenario, value) => setProduce(scenario, { [name]: value }),
  })

const topicInputs: readonly Input[] = [
  ofTopic('partitions', {
    label: 'Partitions',
    help: 'Leaders are assigned round-robin. The first broker leads partition 0, the second partition 1, and so on. A fault can move a partition.',
    range: [1, limits.partitions],
  }),
  ofTopic('recordsPerBatch', {
    label: 'Max records per batch',
    help: 'A batch is full with this many records.',
    whenEmpty: 'no limit',
  }),
  ofTopic('recordSize', {
    label: 'Record size',
    help: 'With a size, records count against batch.size and buffer.memory.',
    whenEmpty: 'none',
  }),
  ofTopic(
    'metadataLag',
    {
      label: 'Metadata delay',
      help: 'Metadata responses name the old leader for this long after a change. The old leader rejects PRODUCE requests immediately.',
      range: [0, 60_000],
      isFactor: true,
    },
    0,
  ),
]

/** `call.1.at`, `call.1.count` and so on. */
function callInputs(call: ProduceCall, index: number, calls: readonly ProduceCall[]): Input[] {
  const ofCall = (name: string, bounds: FieldName, { label, ...about }: About, usual?: number): Input =>
    sharedInput({
      ...about,
      id: `call.${index + 1}.${name}`,
      label: calls.length > 1 ? `${label} of ${about.timeoutOf ?? `call ${index + 1}`}` : label,
      path: `world.workload.calls.${index}.${name}`,
      bounds: fieldBounds[bounds],
      get: (scenario) => (fieldIn(produceOf(scenario)?.calls[index], name) as number | undefined) ?? usual,
      set: (scenario, value) => updateCall(scenario, index, { [name]: value }),
    })
  const at = ofCall('at', 'callAt', { label: 'Start', help: `When the application calls ${call.what}().` })
  if (call.what === 'close')
    return [
      at,
      ofCall('timeout', 'closeTimeout', {
        label: 'Timeout',
        help: 'The argument of close().',
        whenEmpty: 'no timeout',
        isFactor: true,
        timeoutOf: 'close()',
      }),
    ]
  if (call.what !== 'send') return [at]
  return [
    at,
    ofCall('count', 'callCount', { label: 'Records', help: 'How many records the application sends.' }, 1),
    ofCall('every', 'callEvery', { label: 'Time between records', help: 'With 0, all records are sent at once.' }, 0),
    ofCall('partition', 'callPartition', {
      label: 'Partition',
      help: 'The partition of the records.',
      whenEmpty: 'round-robin',
    }),
  ]
}

function consumerCallInputs({ what }: ConsumerCall, index: number): Input[] {
  const ofCall = (
    name: Exclude<keyof ConsumerCall, 'what'>,
    bounds: FieldName,
    { label, ...about }: About,
    usual?: number,
  ): Input =>
    sharedInput({
      ...about,
      id: `call.${index + 1}.${name}`,
      label: `${label} of call ${index + 1}`,
      path: `world.workload.calls.${index}.${name}`,
      bounds: fieldBounds[bounds],
      get: (scenario) => consumerCallsOf(scenario)[index]?.[name] ?? usual,
      set: (scenario, value) => updateConsumerCall(scenario, index, { [name]: value }),
    })
  const at = ofCall('at', 'callAt', { label: 'Start', help: `The earliest time of ${what}().` })
  if (isLocalMethod(what)) return [at]
  return [
    at,
    ofCall('timeout', 'callTimeout', {
      label: 'Timeout',
      help: `The argument of ${what}().`,
      whenEmpty: 'default',
      isFactor: true,
      timeoutOf: `${what}()`,
    }),
    ofCall('count', 'callRepeats', { label: 'Count', help: 'How often the call is made.' }, 1),
    ofCall(
      'every',
      'callInterval',
      { label: 'Interval', help: 'With 0, each call follows the previous one immediately.' },
      0,
    ),
  ]
}

const callTimeout = sharedInput({
  id: 'call.timeout',
  label: 'Timeout argument of the call',
  help: 'It overrides the settings in the releases that have it.',
  path: 'world.workload.timeout',
  bounds: fieldBounds.closeTimeout,
  whenEmpty: 'not set',
  isFactor: true,
  timeoutOf: 'the call',
  get: ({ world: { workload } }) => ('known' in workload ? workload.timeout : undefined),
  set(scenario, timeout) {
    const { kind, known, calls } = scenario.world.workload as ApiWorkload
    return withWorld(scenario, {
      workload: { kind, known, ...(timeout !== undefined && { timeout }), ...(calls && { calls }) },
    })
  },
})

export function requestInputs(scenario: Scenario): readonly Input[] {
  const produce = produceOf(scenario)
  return produce
    ? [...topicInputs, ...produce.calls.flatMap(callInputs)]
    : [callTimeout, ...consumerCallsOf(scenario).flatMap(consumerCallInputs)]
}
