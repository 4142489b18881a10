// Finds out what the documents of a YAML file deploy.

import { hasKey } from '../keys.ts'
import { withClusterSizes } from './clusterSize.ts'
import { containersIn } from './containers.ts'
import { createBrokerCountFact, type Document, type DocumentPart, parseLeafCount } from './document.ts'
import { helmParts } from './helm.ts'
import { isStrimzi, strimziParts } from './strimzi.ts'

/** No chart has Kafka's own keys at its top. */
const isPlainSettings = ({ leaves }: Document): boolean =>
  leaves.every(({ path }) => path.length === 0) &&
  leaves.some(({ name }) => name.includes('.') && hasKey('broker', name))

/** The Kafka resource of Confluent's operator states its number of brokers. They have racks only with `spec.rackAssignment`. */
function confluentParts(document: Document): DocumentPart[] {
  const [kind, replicas] = [document.at('kind'), document.at('spec.replicas')]
  if (kind?.value !== 'Kafka' || !document.at('apiVersion')?.value?.startsWith('platform.confluent.io/')) return []
  const brokers = createBrokerCountFact(parseLeafCount(replicas), `Line ${replicas?.line} sets the replicas.`)
  return [{ document, path: ['spec', 'configOverrides'], line: kind.line, deployment: { brokers, lacksRack: true } }]
}

/** An inner part comes before the one that contains it. */
export function partsOf(documents: readonly Document[]): DocumentPart[] {
  const others = documents.filter((document) => !isStrimzi(document))
  return [
    ...documents.filter(isStrimzi).flatMap((document) => strimziParts(document, documents)),
    ...others.flatMap(confluentParts),
    ...withClusterSizes(others.flatMap(containersIn)),
    ...others.filter((document) => !document.at('kind') && !isPlainSettings(document)).flatMap(helmParts),
  ]
}
