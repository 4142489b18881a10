// Decides the size of a topic that no input states, in a cluster that creates topics on first use.
//
// Such a topic gets Kafka's defaults, which are 1 partition and 1 replica (DefaultAutoTopicCreationManager). The usual
// 3 replicas of a system would then contradict the files. If a broker's file has `auto.create.topics.enable=true`, the
// topic has the defaults. If the files only leave the creation enabled, a tool can have created the topic before. The
// number of replicas is then "open": it could change a result, and the user is asked to state it.

import type { Remarks } from './remarks.ts'
import type { Source } from './sources.ts'

const AUTO_CREATE_KEY = 'auto.create.topics.enable'
/** The broker's setting that has the default for each size of a new topic. */
const DEFAULT_KEYS = { replicas: 'default.replication.factor', partitions: 'num.partitions' } as const

export type TopicSize = keyof typeof DEFAULT_KEYS
type TopicSizes = { [size in TopicSize]?: number }

/**
 * Returns the sizes that Kafka's default decides. `unstated` are those for which neither the system nor a file has a
 * number.
 */
export function assumeAutoCreatedSizes(
  sources: readonly Source[],
  unstated: readonly TopicSize[],
  brokerCount: number,
  remarks: Remarks,
): TopicSizes {
  if (!unstated.includes('replicas')) return {}
  // An unresolved key is in a file, but with a value that is not known, such as a placeholder.
  const isUnresolved = (key: string): boolean => sources.some(({ section }) => section.unresolved?.includes(key))
  if (isUnresolved(DEFAULT_KEYS.replicas) || isUnresolved('replication.factor')) return {}

  // `section.msk` is set if Amazon MSK runs the brokers. Kafka’s own defaults cannot be assumed for those.
  const brokers = sources.filter(({ owner, section }) => owner === 'broker' && !section.msk)
  const enablingBroker = brokers.find((broker) => readAutoCreate(broker) === 'true')
  if (enablingBroker) {
    const includesPartitions = unstated.includes('partitions') && !isUnresolved(DEFAULT_KEYS.partitions)
    return assumeDefaults(enablingBroker, includesPartitions, remarks)
  }

  // Strimzi creates the topic of a KafkaTopic resource itself, and also uses the default if that states no replicas. So
  // it does not matter then whether the brokers create topics.
  const hasStrimziTopic = sources.some(
    ({ owner, section }) => owner === 'topic' && section.context.framework.value === 'strimzi',
  )
  const mayCreateTopic = (broker: Source): boolean => hasStrimziTopic || readAutoCreate(broker) !== 'false'
  const creatingBroker = brokers.find((broker) => isWholeConfiguration(broker) && mayCreateTopic(broker))
  // With one broker, the topic cannot have another number of replicas.
  if (creatingBroker && brokerCount > 1) {
    remarks.note(
      creatingBroker.file,
      'You did not state how many replicas the topic has. This file does not set default.replication.factor, so these brokers create a topic with only one replica. Enter the real number. The command takes it as --set replicas=1.',
    )
    remarks.open.push({ key: 'replication.factor', reason: 'ignored' })
  }
  return {}
}

/** Returns Kafka's default sizes, and tells the user that the review assumes them. */
function assumeDefaults(broker: Source, includesPartitions: boolean, remarks: Remarks): TopicSizes {
  const sizeText = includesPartitions ? 'one partition and one replica' : 'one replica'
  remarks.note(
    broker.file,
    `You did not state how many replicas the topic has. These brokers create topics with ${sizeText}, so the review assumes that. If your topic has more, enter the real number. The command takes it as --set replicas=3.`,
  )
  // The setting has now had an effect, so it leaves the list of those that have none.
  remarks.harmless.delete(AUTO_CREATE_KEY)
  return includesPartitions ? { replicas: 1, partitions: 1 } : { replicas: 1 }
}

function readAutoCreate({ config }: Source): string | undefined {
  return config.given[AUTO_CREATE_KEY]?.trim().toLowerCase()
}

/**
 * Returns whether a source is more than an excerpt. Only then does a missing setting show that Kafka's default applies.
 */
function isWholeConfiguration({ section }: Source): boolean {
  const { convention, framework } = section.context
  // Only a whole resource of Strimzi shows that brokers have no rack, and only a whole deployment where the controllers
  // run (`layout`). Other charts and operators have defaults of their own.
  const isWholeResource = framework.value === 'strimzi' && section.lacksRack === true
  if (isWholeResource || section.layout !== undefined) return true
  // The settings of a container image are all that its broker gets.
  const configuresImage = convention.value === 'image' || framework.value.endsWith('-image')
  if (configuresImage) return true
  // A file that gives the server its role or its ID is taken to be complete.
  return section.entries.some(({ key }) => ['process.roles', 'node.id', 'broker.id'].includes(key))
}
