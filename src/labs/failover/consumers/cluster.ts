// The consumers in the cluster view.

import { countUpTo } from '../../../base/core/binarySearch.ts'
import { hasKind } from '../../../base/core/trace/trace.ts'
import { faultSubjectsOf } from '../../../base/scenario/faultSubjects.ts'
import type { ClusterLink, ClusterNode, ClusterSource, LabCluster } from '../../../drawing/cluster/cluster.ts'
import { marked } from '../../../drawing/cluster/cluster.ts'
import { isConsumerFault } from '../consumerFaults.ts'
import { brokerName } from '../trace/rows.ts'
import { WAIT_EXPIRED } from './events.ts'
import { consumerName, isConsumerPart, type ReadPart, readPeriodsOf } from './results/parts.ts'
import { consumerWeightOf } from './results/readings.ts'
import { type ReadRun, usualGapOf } from './results/readRun.ts'
import { consumerStatesOf, coordinatorStatesOf } from './results/states.ts'
import { readRunOf } from './results/variantRun.ts'

const NAME = 'consumers'

/** The group is 1 node, with a link to each broker that it reads from or waits for. */
export function withConsumers(cluster: LabCluster, source: ClusterSource): LabCluster {
  const { trace, scenario, variant } = source
  const run = readRunOf(trace, scenario, variant)
  const periodsAt = (at: number): ReadPart[] =>
    readPeriodsOf(run).flatMap((periods) => periods[countUpTo(periods, at, ({ from }) => from) - 1] ?? [])
  const linkTo = (broker: number): ClusterLink => ({
    ends: [NAME, brokerName(trace, broker)],
    stateAt(at) {
      const periods = periodsAt(at)
      if (
        periods.some(
          (part) => part.broker === broker && (isConsumerPart(part) ? part.timer : part.kind === 'leader failed'),
        )
      )
        return { state: 'no response', tone: 'failed', isDashed: true }
      const leads = (partition: number): boolean =>
        run.periods[partition].findLast(({ from }) => from <= at)?.leader === broker
      return periods.some((part, partition) => (part.kind === 'reading' || !isConsumerPart(part)) && leads(partition))
        ? { state: 'fetching', tone: 'healthy' }
        : undefined
    },
  })
  return {
    ...cluster,
    nodes: cluster.nodes.toSpliced(1, 0, groupNode(source, run)),
    messages: [
      ...cluster.messages,
      ...source.messages
        .filter(({ row }) => hasKind(trace, row, WAIT_EXPIRED))
        .map((each) => ({
          ...each,
          from: NAME,
          to: trace.subjects[each.to].name,
          sentAt: each.at,
          endsAt: each.at + Math.max(run.input.latency, 1),
        })),
    ],
    links: [...cluster.links, ...run.input.brokers.map(linkTo)],
  }
}

function groupNode(source: ClusterSource, run: ReadRun): ClusterNode {
  const coordinator = coordinatorStatesOf(run)
  const consumers = run.input.group.world.consumers.map((_, consumer) => consumerStatesOf(run, consumer))
  const stateAt: ClusterNode['stateAt'] = (at) => {
    const [group, ...members] = [coordinator, ...consumers].map(
      (states) => states[Math.max(0, countUpTo(states, at, (each) => each.at) - 1)],
    )
    const stopped = run.gaps.filter(({ from, to, row }) => from + usualGapOf(run.input) < at && (at < to || row < 0))
    const { scale } = run.input
    const isOut = (_: number, n: number): boolean => members[n].tone === 'fault' || members[n].tone === 'failed'
    const out = Math.round(
      scale.consumers.filter(isOut).reduce((sum, index) => sum + consumerWeightOf(run.input, index), 0),
    )
    return {
      state: stopped.length > 0 ? 'no records' : 'reading',
      tone: stopped.length > 0 ? 'failed' : 'healthy',
      row:
        readPeriodsOf(run)[stopped[0]?.partition ?? run.partition].findLast(({ from }) => from <= at)?.startRow ?? -1,
      facts: [
        `coordinator: ${group.label.replace(/ · .*/, '')}`,
        ...members.map(({ label }, consumer) => `${consumerName(run.trace, consumer)}: ${label}`),
      ],
      items: marked(out, `${out} of ${scale.realConsumers} out`),
    }
  }
  const subjects = faultSubjectsOf(source.scenario).flatMap(({ id, kinds }) => (kinds.some(isConsumerFault) ? id : []))
  const members = run.trace.subjects.flatMap(({ kind, name }) => (kind === 'node' ? name : []))
  return { name: NAME, members, isHub: true, stateAt, site: { subjects } }
}
