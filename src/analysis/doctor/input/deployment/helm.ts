// The values of a Helm chart for Kafka, at the top of the file or below the name of a subchart.

import { type Fact, shown } from '../context.ts'
import type { Deployment } from '../pair.ts'
import { resolved } from '../placeholders.ts'
import type { Default } from '../types.ts'
import { brokersFact, countIn, type Document, type DocumentPart } from './document.ts'
import { releaseNamed, releaseOfImage } from './image.ts'

/** The default of controller.replicaCount in Bitnami's chart. These nodes are brokers too, unless controllerOnly is set. */
const CONTROLLERS = 3

function brokersOf(document: Document, path: readonly string[]): Fact<number> | undefined {
  const at = (name: string) => document.at(name, path)
  const [controllers, brokers] = [at('controller.replicaCount'), at('broker.replicaCount')]
  if (!controllers && !brokers) {
    const leaf = at('brokers') ?? at('replicaCount') ?? at('replicas')
    return brokersFact(countIn(leaf), `Line ${leaf?.line} sets the number.`)
  }
  const areSeparate = at('controller.controllerOnly')?.value === 'true' || at('kraft.enabled')?.value === 'false'
  const combined = areSeparate ? 0 : controllers ? countIn(controllers) : CONTROLLERS
  const doubt = controllers || areSeparate ? undefined : `By default, the chart adds ${CONTROLLERS} combined nodes.`
  return brokersFact(
    combined + (brokers ? countIn(brokers) : 0),
    'The nodes with the broker role have this many replicas.',
    doubt,
  )
}

function layoutOf(document: Document, path: readonly string[]): Deployment['layout'] {
  const at = (name: string) => document.at(name, path)
  const controllers = countIn(at('controller.replicaCount'))
  if (!(controllers > 0) || at('kraft.enabled')?.value === 'false') return undefined
  return { controllers, combinedNodes: at('controller.controllerOnly')?.value !== 'true' }
}

function releaseOf(document: Document, path: readonly string[]): Fact<string> | undefined {
  const at = (name: string) => document.at(name, path)
  const [image, tag] = [at('image.repository') ?? at('image.name') ?? at('image'), at('image.tag') ?? at('imageTag')]
  const leaf = tag ?? image
  const stated = at('kafkaVersion') ?? (document.at('name')?.value === 'kafka' ? document.at('appVersion') : undefined)
  // Without replicas, this can be the version of a client or of a chart.
  const version = path.length > 0 && brokersOf(document, path) ? (at('version') ?? stated) : stated
  const named = releaseNamed(version?.value ?? '')
  if (named && !leaf) return shown(named, `Line ${version?.line} names it.`)
  // Values that only change the tag leave the image to the chart.
  const name =
    image?.value ??
    (at('imageTag') && path.at(-1) === 'cp-kafka'
      ? 'cp-kafka'
      : /-debian-/.test(tag?.value ?? '') && (path.length > 0 || at('controller.replicaCount'))
        ? 'bitnami/kafka'
        : '')
  return leaf && releaseOfImage(resolved(tag ? `${name}:${tag.value}` : name) ?? '', leaf.line)
}

/** The number counts only if the part turns out to hold a broker's settings. */
export function helmParts(document: Document): DocumentPart[] {
  const charts = new Map(
    document.leaves.map(({ path }) => {
      const chart = path.slice(0, path.slice(0, 2).findIndex((name) => /^(cp-)?kafka$/.test(name)) + 1)
      return [chart.join(), chart]
    }),
  )
  charts.delete('')
  // In a chart for Kafka itself, the image and the replicas are at the top, and the settings may be below `kafka`.
  const ofChart = releaseOf(document, [])
  return [...charts.values(), []].map((path) => {
    const hasZooKeeper =
      (document.at('zookeeper.enabled', path)?.value === 'true' ||
        document.at('kraft.enabled', path)?.value === 'false' ||
        Boolean(document.at('externalZookeeper.servers', path)?.value)) &&
      document.at('kraft.enabled', path)?.value !== 'true'
    const defaults: Default[] = hasZooKeeper
      ? [{ key: 'zookeeper.connect', value: 'host:2181', source: 'The chart', hidden: true }]
      : []
    return {
      document,
      path,
      line: 1,
      deployment: {
        brokers: brokersOf(document, path) ?? (ofChart && brokersOf(document, [])),
        kafka: releaseOf(document, path) ?? ofChart,
        layout: hasZooKeeper ? undefined : (layoutOf(document, path) ?? (ofChart && layoutOf(document, []))),
        defaults,
        isPartial: true,
      },
    }
  })
}
