// Reads the number of brokers, the release and the mode (KRaft or ZooKeeper) from the values of a Helm chart for Kafka.
//
// The values are at the top of the file, or below the name of a subchart. These show 5 brokers of Kafka 3.7:
//
//   kafka:
//     image: { repository: bitnami/kafka, tag: 3.7.1 }
//     controller: { replicaCount: 3 }     These nodes are brokers too, unless controllerOnly is set.
//     broker: { replicaCount: 2 }
//
// A combined node is both a controller and a broker.

import { compareVersions } from '../../../base/kafka/versions.ts'
import { type Fact, shown } from '../context.ts'
import type { Deployment } from '../pair.ts'
import { resolvePlaceholders } from '../placeholders.ts'
import type { Leaf } from '../syntax/yamlLeaves.ts'
import type { Default } from '../types.ts'
import { createBrokerCountFact, type Document, type DocumentPart, parseLeafCount } from './document.ts'
import { findReleaseByVersion, releaseOfImage } from './image.ts'

/** The values below one path of a file, which is empty for its top. `at` looks up a dotted name below that path. */
type Chart = { readonly path: readonly string[]; at(name: string): Leaf | undefined }

/** The default of controller.replicaCount in Bitnami's chart. */
const DEFAULT_CONTROLLERS = 3

/**
 * Returns a part for each subchart for Kafka, and then one for the whole file. The number of brokers counts only if the
 * part later turns out to hold a broker's settings.
 */
export function helmParts(document: Document): DocumentPart[] {
  const chartAt = (path: readonly string[]): Chart => ({ path, at: (name) => document.at(name, path) })
  const top = chartAt([])
  const charts = [...findSubchartPaths(document).map(chartAt), top]
  return charts.map((chart) => ({ document, path: chart.path, line: 1, deployment: describeDeployment(chart, top) }))
}

/** Returns the paths of the maps `kafka` and `cp-kafka` in the first two levels, each once. */
function findSubchartPaths({ leaves }: Document): string[][] {
  const paths = new Map<string, string[]>()
  for (const { path } of leaves) {
    const level = path.slice(0, 2).findIndex((name) => /^(cp-)?kafka$/.test(name))
    if (level < 0) continue
    const subchartPath = path.slice(0, level + 1)
    paths.set(subchartPath.join(), subchartPath)
  }
  return [...paths.values()]
}

/** Returns what one chart deploys. `top` is the top of the file, which can fill in what the chart leaves out. */
function describeDeployment(chart: Chart, top: Chart): Deployment {
  // In a chart for Kafka itself, the image and the replicas are at the top, and the settings may be below `kafka`.
  // Only such a chart has a release of Kafka at the top. The replicas at the top of any other chart are no brokers.
  const topRelease = findRelease(top, top)
  const topBrokers = topRelease ? countBrokers(top) : undefined
  const topLayout = topRelease ? findControllerLayout(top) : undefined

  const layout = findControllerLayout(chart) ?? topLayout
  const kafka = findRelease(chart, top) ?? topRelease
  // Other software uses ZooKeeper too, so its servers say nothing about brokers that have controllers or Kafka 4.
  const isKafka4 = kafka?.basis === 'file' && compareVersions(kafka.value, '4') >= 0
  const mustUseKRaft = layout !== undefined || isKafka4
  const hasZooKeeper = findZooKeeperSwitch(chart) ?? (!mustUseKRaft && hasZooKeeperNearby(chart, top))
  // The chart writes the real address. This stand-in only tells the checks that the brokers use ZooKeeper.
  const zooKeeperAddress: Default = { key: 'zookeeper.connect', value: 'host:2181', source: 'The chart', hidden: true }
  const brokers = countBrokers(chart) ?? topBrokers
  return {
    brokers,
    kafka,
    // Neither Bitnami's chart nor Confluent's sets a rack unless its values ask for one, which is a fact of its own.
    // Without a size or a release, the file may be an excerpt of settings, and no chart at all.
    lacksRack: (brokers ?? kafka ?? layout) !== undefined,
    layout: hasZooKeeper ? undefined : (layout ?? findDefaultLayout(chart)),
    defaults: hasZooKeeper ? [zooKeeperAddress] : [],
    // A chart can add settings that its values do not show.
    isPartial: true,
  }
}

/** Returns whether the chart's own values choose ZooKeeper, or undefined if they choose no mode. */
function findZooKeeperSwitch({ at }: Chart): boolean | undefined {
  const kraftEnabled = at('kraft.enabled')?.value
  if (kraftEnabled === 'true') return false
  if (kraftEnabled === 'false') return true
  if (at('zookeeper.enabled')?.value === 'true') return true
  return at('externalZookeeper.servers')?.value ? true : undefined
}

/** Returns whether the values run or name ZooKeeper servers, within the chart or beside it. */
function hasZooKeeperNearby(chart: Chart, top: Chart): boolean {
  const parentPath = chart.path.slice(0, -1)
  const parent: Chart = { path: parentPath, at: (name) => top.at([...parentPath, name].join('.')) }
  return findZooKeeperSwitch(parent) ?? [chart, parent].some(hasZooKeeperServers)
}

function hasZooKeeperServers({ at }: Chart): boolean {
  return ['zookeeper', 'cp-zookeeper'].some((subchart) => {
    const valueAt = (name: string): string | undefined => at(`${subchart}.${name}`)?.value
    // A chart that uses an external ZooKeeper turns its own off, and names the address.
    if (valueAt('url')) return true
    const isEnabled = valueAt('enabled')
    if (isEnabled !== undefined) return isEnabled === 'true'
    const servers = valueAt('replicaCount') ?? valueAt('replicas') ?? valueAt('servers')
    return Boolean(servers) && servers !== '0'
  })
}

/**
 * Returns the number of nodes with the broker role. Bitnami's chart counts controllers and brokers separately. Without
 * those two counts, a single one such as `replicaCount` applies.
 */
function countBrokers({ at }: Chart): Fact<number> | undefined {
  const controllers = at('controller.replicaCount')
  const brokers = at('broker.replicaCount')
  if (!controllers && !brokers) {
    const replicas = at('brokers') ?? at('replicaCount') ?? at('replicas')
    return createBrokerCountFact(parseLeafCount(replicas), `Line ${replicas?.line} sets the number.`)
  }

  const evidence = 'The nodes with the broker role have this many replicas.'
  const brokerOnlyCount = brokers ? parseLeafCount(brokers) : 0
  const hasNoCombinedNodes = at('controller.controllerOnly')?.value === 'true' || at('kraft.enabled')?.value === 'false'
  if (hasNoCombinedNodes) return createBrokerCountFact(brokerOnlyCount, evidence)
  if (controllers) return createBrokerCountFact(parseLeafCount(controllers) + brokerOnlyCount, evidence)
  // Only the pure brokers are stated. The chart's default controllers are added, which makes the number a guess.
  const doubt = `By default, the chart adds ${DEFAULT_CONTROLLERS} combined nodes.`
  return createBrokerCountFact(DEFAULT_CONTROLLERS + brokerOnlyCount, evidence, doubt)
}

/** Returns the number of KRaft controllers, and whether they are brokers too. Returns undefined if the values state none. */
function findControllerLayout({ at }: Chart): Deployment['layout'] {
  const controllers = parseLeafCount(at('controller.replicaCount'))
  const hasControllers = controllers > 0 && at('kraft.enabled')?.value !== 'false'
  if (!hasControllers) return undefined
  return { controllers, combinedNodes: at('controller.controllerOnly')?.value !== 'true' }
}

/** Returns the controllers that Bitnami's chart adds to values that count only the pure brokers. */
function findDefaultLayout({ at }: Chart): Deployment['layout'] {
  if (!at('broker.replicaCount') || at('controller.replicaCount')) return undefined
  return { controllers: DEFAULT_CONTROLLERS, combinedNodes: at('controller.controllerOnly')?.value !== 'true' }
}

/** Returns the release of the chart's image. Without an image or a tag, a value such as `kafkaVersion` counts. */
function findRelease(chart: Chart, top: Chart): Fact<string> | undefined {
  const { at } = chart
  const image = at('image.repository') ?? at('image.name') ?? at('image')
  const tag = at('image.tag') ?? at('imageTag')
  const citedLeaf = tag ?? image
  if (!citedLeaf) return findStatedRelease(chart, top)

  const imageName = image?.value ?? guessImageName(chart, tag?.value ?? '')
  const reference = tag ? `${imageName}:${tag.value}` : imageName
  return releaseOfImage(resolvePlaceholders(reference) ?? '', citedLeaf.line)
}

function findStatedRelease(chart: Chart, top: Chart): Fact<string> | undefined {
  // Without replicas, `version` can be that of a client or of a chart.
  const isSubchartWithBrokers = chart.path.length > 0 && countBrokers(chart) !== undefined
  const subchartVersion = isSubchartWithBrokers ? chart.at('version') : undefined
  const appVersion = top.at('name')?.value === 'kafka' ? top.at('appVersion') : undefined
  const version = subchartVersion ?? chart.at('kafkaVersion') ?? appVersion
  const release = findReleaseByVersion(version?.value ?? '')
  return release ? shown(release, `Line ${version?.line} names the release.`) : undefined
}

/** Returns the chart's own image, for values that only change the tag. Returns '' if the chart is not recognized. */
function guessImageName({ path, at }: Chart, tag: string): string {
  if (at('imageTag') && path.at(-1) === 'cp-kafka') return 'cp-kafka'
  const isChartForKafka = path.length > 0 || at('controller.replicaCount') !== undefined
  // Bitnami's tags look like `3.7.1-debian-12-r4`.
  return isChartForKafka && tag.includes('-debian-') ? 'bitnami/kafka' : ''
}
