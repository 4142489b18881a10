// Describes a client's scenario in words, so that an exported result can be understood without the page. For example:
// "The cluster has 3 brokers with a one-way latency of 1 ms. […] The producer needs a connection to its leader, broker 1.
// Jitter is off."

import { formatMillis } from '../../../base/core/text/duration.ts'
import { formatCount, formatList } from '../../../base/core/text/grammar.ts'
import { usesLibrdkafka } from '../../../base/kafka/clients.ts'
import { describeKernel } from '../../../base/kafka/kernel/text.ts'
import type { Scenario, World } from '../../../base/scenario/scenario.ts'
import { usedPartitionsOf } from '../../shared/client/compile/producer.ts'
import { firstBrokersOf } from '../../shared/client/scenario/firstBroker.ts'
import type { ProduceWorkload } from '../../shared/client/scenario/types.ts'

/** Returns two paragraphs: one about the cluster, and one about the client. */
export function describe(scenario: Scenario): readonly string[] {
  return [describeCluster(scenario.world), describeClient(scenario)]
}

function describeCluster({ nodes, kernel, latency, service }: World): string {
  const brokers = formatCount(nodes.length, 'broker')
  const sentences = [`The cluster has ${brokers} with a one-way latency of ${formatMillis(latency)}.`]
  if (service > 0) sentences.push(`Each response takes ${formatMillis(service)}.`)
  sentences.push(`Kernel: ${describeKernel(kernel)}.`)
  return sentences.join(' ')
}

function describeClient(scenario: Scenario): string {
  const { world } = scenario
  const sentences = [describeWorkload(scenario)]
  // A scenario can fix which brokers the client picks first, instead of leaving that to chance.
  const firstChoices = firstBrokersOf(world).map((index) => world.nodes[index].name)
  if (firstChoices.length === 1) sentences.push(`The client’s first choice is ${formatList(firstChoices)}.`)
  if (firstChoices.length > 1) sentences.push(`The client’s first choices are ${formatList(firstChoices)}.`)
  sentences.push(world.jitter ? 'Jitter is on.' : 'Jitter is off.')
  return sentences.join(' ')
}

function describeWorkload({ world, variants }: Scenario): string {
  const { nodes, workload } = world
  // In librdkafka, the call never blocks, and the record waits instead.
  const hasLibrdkafka = variants.some((variant) => usesLibrdkafka(variant, 'producer'))
  const whoWaits = hasLibrdkafka ? 'the first record' : 'send()'
  // The kind says what the application does. `produce`, `consumer` and `admin` belong to the Requests lab, and the
  // others to the Connections lab. The default is `send`, in which a producer knows only its bootstrap servers.
  switch (workload.kind) {
    case 'leader':
      return `The producer needs a connection to its leader, ${nodes[workload.node]?.name ?? ''}.`
    case 'busy':
      return `The client is already connecting to ${nodes[workload.node]?.name ?? ''}, and ${whoWaits} waits for metadata.`
    case 'refresh':
      return `The client already knows ${listKnownBrokers(world)}, and ${whoWaits} waits for metadata.`
    case 'produce':
      return describeProducer(workload)
    case 'consumer': {
      const methods = workload.calls?.map(({ what }) => `${what}()`) ?? ['partitionsFor()']
      const methodList = formatList([...new Set(methods)])
      if (workload.known) return `A consumer that already knows ${listKnownBrokers(world)} calls ${methodList}.`
      return `A consumer calls ${methodList}.`
    }
    case 'admin':
      if (workload.known) return `An admin client that already knows ${listKnownBrokers(world)} calls listTopics().`
      return 'An admin client calls listTopics().'
    default:
      if ('newProducer' in workload) return `The producer is new, and ${whoWaits} waits for metadata.`
      return hasLibrdkafka ? 'The first record waits for metadata.' : 'send() waits for metadata.'
  }
}

/** Returns the names of the brokers in the client's old metadata, which lacks those that have joined since. */
function listKnownBrokers({ nodes }: World): string {
  const knownBrokers = nodes.filter(({ membership }) => membership !== 'joined')
  return formatList(knownBrokers.map(({ name }) => name)) || 'no broker'
}

/** Returns `A producer sends 24 records to 2 partitions of a topic with known metadata. It also calls flush().` */
function describeProducer(workload: ProduceWorkload): string {
  const { topicKnown, newProducer, oneThread, calls } = workload
  let recordCount = 0
  for (const call of calls) if (call.what === 'send') recordCount += call.count ?? 1

  const producer = newProducer ? 'A new producer' : 'A producer'
  const records = formatCount(recordCount, 'record')
  const topic = topicKnown ? 'a topic with known metadata' : 'a topic whose metadata it must fetch first'
  const sentences = [`${producer} sends ${records} to ${describeUsedPartitions(workload)} of ${topic}.`]

  const otherMethods = ['partitionsFor', 'flush', 'close'].filter((method) => calls.some(({ what }) => what === method))
  if (otherMethods.length > 0)
    sentences.push(`It also calls ${formatList(otherMethods.map((method) => `${method}()`))}.`)
  if (oneThread) sentences.push('One thread makes all calls.')
  return sentences.join(' ')
}

/** Returns `3 partitions`, or `2 of the 3 partitions` if only some of them get records. */
function describeUsedPartitions(workload: ProduceWorkload): string {
  const allPartitions = formatCount(workload.partitions, 'partition')
  const usedCount = usedPartitionsOf(workload).length
  const usesOnlySome = usedCount > 0 && usedCount < workload.partitions
  return usesOnlySome ? `${usedCount} of the ${allPartitions}` : allPartitions
}
