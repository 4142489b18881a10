// Describes the scenario for the header of a transcript.

import { formatDuration, formatMillis } from '../../../core/text/duration.ts'
import { formatCount, formatList } from '../../../core/text/grammar.ts'
import { describeKernel } from '../../../kafka/kernel/text.ts'
import type { Scenario, World } from '../../../scenario/scenario.ts'
import type { ProduceWorkload } from '../scenario/types.ts'

export function describe({ seed, until, world }: Scenario): readonly string[] {
  const { nodes, kernel, latency, service, jitter } = world
  const takes = service > 0 ? `each answer takes ${formatMillis(service)}, ` : ''
  const brokers = formatCount(nodes.length, 'broker')
  return [
    `${capitalize(brokers)}, ${formatMillis(latency)} away, ${takes}${describeKernel(kernel)}.`,
    `${describeWorkload(world)}; jitter ${jitter ? 'on' : 'off'}, seed ${seed}, until ${formatDuration(until)}.`,
  ]
}

function describeWorkload({ nodes, workload }: World): string {
  const named = 'node' in workload ? (nodes[workload.node]?.name ?? '') : ''
  const known = formatList(nodes.filter(({ membership }) => membership !== 'joined').map(({ name }) => name))
  const hasKnown = ` that has long known ${known || 'no broker'}`
  switch (workload.kind) {
    case 'leader':
      return `The producer asks for ${named}`
    case 'busy':
      return `Something else has just asked for ${named}, and send() waits for metadata`
    case 'refresh':
      return `The client has long known ${known || 'no broker'}, and send() waits for metadata`
    case 'produce':
      return describeProduceWorkload(workload)
    case 'consumer':
      return `A consumer${workload.known ? hasKnown : ''} calls partitionsFor()`
    case 'admin':
      return `An admin client${workload.known ? hasKnown : ''} calls listTopics()`
    default:
      return 'send() waits for metadata'
  }
}

/** `A producer sends 24 records to two partitions of a topic that it knows; flush() and close() are called` */
function describeProduceWorkload({ partitions, topicKnown, calls }: ProduceWorkload): string {
  const records = calls.reduce((sum, call) => sum + (call.what === 'send' ? (call.count ?? 1) : 0), 0)
  const others = (['partitionsFor', 'flush', 'close'] as const).filter((what) =>
    calls.some((call) => call.what === what),
  )
  const called =
    others.length > 0
      ? `; ${formatList(others.map((what) => `${what}()`))} ${others.length > 1 ? 'are' : 'is'} called`
      : ''
  const topic = topicKnown ? 'that it knows' : 'whose metadata it has yet to get'
  return `A producer sends ${formatCount(records, 'record')} to ${formatCount(partitions, 'partition')} of a topic ${topic}${called}`
}

const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1)
