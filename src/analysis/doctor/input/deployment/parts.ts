// Finds out what the documents of a YAML file deploy.

import { withClusterSizes } from './clusterSize.ts'
import { containersIn } from './containers.ts'
import type { Document, Part } from './document.ts'
import { helmParts } from './helm.ts'
import { isStrimzi, strimziParts } from './strimzi.ts'

/** An inner part comes before the one that contains it. */
export function partsOf(documents: readonly Document[]): Part[] {
  const others = documents.filter((document) => !isStrimzi(document))
  return [
    ...documents.filter(isStrimzi).flatMap((document) => strimziParts(document, documents)),
    ...withClusterSizes(others.flatMap(containersIn)),
    ...others.filter((document) => !document.at('kind')).flatMap(helmParts),
  ]
}
