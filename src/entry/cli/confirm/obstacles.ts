// What a run on 1 machine cannot reproduce.

import { isEqual } from '../../../base/core/isEqual.ts'
import { formatDuration } from '../../../base/core/text/duration.ts'
import { formatList } from '../../../base/core/text/grammar.ts'
import { formatNumber } from '../../../base/core/text/number.ts'
import { compareVersions, minorOf } from '../../../base/kafka/versions.ts'
import { namedNode } from '../../../base/scenario/declared/nodes.ts'
import { faultWordingOf, targetNameOf } from '../../../base/scenario/faultFields.ts'
import type { Fault } from '../../../base/scenario/faults.ts'
import { describeFault } from '../../../base/scenario/faultTexts.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { worldOf } from '../../../base/scenario/variantWorld.ts'
import { describeMissingOffsets } from '../../../labs/failover/scenario/offsetsTopic.ts'
import { clientProcessesOf, type RealLab, type RealPlan } from './plan.ts'

/** Up to this many ms, a latency changes the results by much less than the tolerance. */
const MAX_LATENCY = 5
const MAX_LENGTH = 1_800_000

/** Such a variant is about its old release, so a newer one cannot stand in for it. */
export const isBeforeKRaft = (kafka: string): boolean => compareVersions(kafka, '3.3') < 0

function sizeObstacles(plan: RealPlan): string[] {
  const { brokers, producers, partitions, recordEvery, recordSize, backlog } = plan.workload
  const records = partitions * (backlog + plan.until / recordEvery)
  const sizes: readonly [string, number, number][] = [
    ['brokers', brokers, 9],
    ['producers', producers, 20],
    ['partitions', partitions, 100],
    ['records per second', (1000 * partitions) / recordEvery, 2000],
    ['records', records, 500_000],
    ['MB of records', (records * recordSize) / 1e6, 100],
    [
      'starts of consumers',
      plan.steps.filter((step) => step.does === 'command' && step.line.startsWith('join')).length,
      40,
    ],
    ['consumers that crash or pause', clientProcessesOf(plan).length - 1, 8],
  ]
  return sizes.flatMap(([what, size, limit]) =>
    size > limit
      ? `The run is too large: it has ${formatNumber(Math.ceil(size))} ${what}, and the limit is ${formatNumber(limit)}.`
      : [],
  )
}

/** Each send() that blocks takes a thread. */
const MAX_BLOCKED_CALLS = 6000

/** A sentence if an application with many threads would need too many. `blocked` is the longest send() in ms. */
export function threadObstacles(
  { workload: { partitions, recordEvery, oneThread } }: RealPlan,
  blocked: number,
): string[] {
  const calls = oneThread ? 0 : Math.ceil((blocked * partitions) / recordEvery)
  return calls > MAX_BLOCKED_CALLS
    ? [
        `About ${formatNumber(calls)} calls of send() would block at the same time, and the limit is ${formatNumber(MAX_BLOCKED_CALLS)}. Lower max.block.ms, or use --set oneThread=true.`,
      ]
    : []
}

/** A sentence for each reason not to run a variant with the jars of `release`. */
export function obstaclesOf(
  scenario: Scenario,
  variant: number,
  lab: RealLab,
  plan: RealPlan,
  release: string,
): string[] {
  const { kafka, clients = {}, knobs = {} } = scenario.variants[variant]
  const { faults, nodes, latency, service } = worldOf(scenario, variant)
  const active = faults.filter(({ on, at, node }) => on && at < plan.until && node < nodes.length)
  const switches = Object.entries(knobs).flatMap(([name, value]) => (value === 'KRaft' ? [] : name))
  const processOf = (fault: Fault): string | number =>
    (faultWordingOf(scenario, fault.kind)?.numberedBy && targetNameOf(scenario, fault)) ?? fault.node
  const pauses = active.filter(({ kind }) => kind === 'pause' || kind === 'pause consumer')
  const startsInPause = active.some((fault) => {
    const start = fault.kind === 'start' ? fault.at : fault.until
    if (start === undefined || fault.kind === 'slow batch' || pauses.includes(fault)) return false
    return pauses.some(
      (pause) => processOf(pause) === processOf(fault) && pause.at < start && start < (pause.until ?? Infinity),
    )
  })
  return [
    minorOf(kafka) !== minorOf(release) &&
      `It is for Kafka ${kafka}, but the jars are of ${release}. ${isBeforeKRaft(kafka) ? 'A real run needs 3.7 or later' : 'Use other jars, or --same-release'}.`,
    Object.values(clients).includes('librdkafka') && 'It has a librdkafka client. A real run has the Java clients.',
    switches.length > 0 &&
      `It changes the behavior of the release (${formatList(switches)}). A real run has plain KRaft.`,
    ...active
      .filter(({ kind }) => !lab.faults.includes(kind))
      .map(
        (fault) =>
          `The fault "${describeFault(fault, nodes, scenario.lab)}" needs root, a proxy or more brokers. A real run has ${formatList(lab.faults)}.`,
      ),
    plan.workload.withoutKeys &&
      plan.workload.recordSize === 0 &&
      'The partitioner counts bytes. Use --set recordSize=100.',
    describeMissingOffsets(scenario, variant),
    startsInPause && 'A process would start during its pause.',
    latency > MAX_LATENCY && `Loopback has no latency of ${formatDuration(latency)}. Use --set latency=1.`,
    service > MAX_LATENCY && `A real broker has no response time of ${formatDuration(service)}. Use --set service=1.`,
    nodes.some((node) => !isEqual(node, namedNode(node.name))) &&
      'A node has its own latency, addresses or role. On loopback, all are equal.',
    plan.until > MAX_LENGTH && `The run is too long: the limit is ${formatDuration(MAX_LENGTH)}. Use --until.`,
    ...sizeObstacles(plan),
  ].flatMap((text) => text || [])
}
