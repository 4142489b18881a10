// Says what the failed records were waiting for. One fault can fail records in several ways: a killed broker is still
// the leader of some partitions, and the leaders of the others still wait for it as their follower.

import { groupBy } from '../../../base/core/groupBy.ts'
import { ruleOf, timeOfRow } from '../../../base/core/trace/trace.ts'
import type { FailoverRun } from './failoverRun.ts'
import { hasOneReplica } from './failoverRun.ts'
import { lacksMajorityIn, type Outage, type OutagePart } from './outages.ts'
import { type ProducedRecord, totalCountOf } from './records.ts'

type NamedRun = FailoverRun & { nameOf(broker: number): string }

/** The outage of its partition in which a record fails. */
export function outageOfFailure({ trace, outages }: FailoverRun, record: ProducedRecord): Outage | undefined {
  const at = timeOfRow(trace, record.ended)
  return outages.find((each) => each.partition === record.partition && each.from < at && at <= each.to)
}

/**
 * A clause that has the word `because`, about the records that fail by the same rule as the one at the row `first`. It
 * names up to 2 reasons, or else the most frequent one. Undefined if no obstacle is known.
 */
export function describeReasons(run: NamedRun, first: number): string | undefined {
  const { trace } = run
  const rows = new Set(run.failed.filter((row) => ruleOf(trace, row) === ruleOf(trace, first)))
  const failed = run.records.filter(({ ended }) => rows.has(ended))
  const obstacles = [...groupBy(failed, (record) => outageOfFailure(run, record))].flatMap(([outage, records]) => {
    const parts = (outage ? run.partsOf(outage) : []).filter((part) => describeObstacle(run, part))
    // The sentence is about the time of the failure, so the latest obstacle counts.
    return records.flatMap((record) => {
      const part = parts.findLast(({ from }) => from < timeOfRow(trace, record.ended))
      return part ? { record, reason: describeObstacle(run, part) } : []
    })
  })
  const reasons = [...groupBy(obstacles, ({ reason }) => reason)].map(([reason, own]) => ({
    reason,
    count: totalCountOf(own.map(({ record }) => record)),
  }))
  if (reasons.length === 0) return undefined
  if (reasons.length <= 2) return `because ${reasons.map(({ reason }) => reason).join(', or ')}`
  return `most often because ${reasons.reduce((most, each) => (each.count > most.count ? each : most)).reason}`
}

/** A clause about what keeps records from being acknowledged. Undefined for the parts that are always short. */
function describeObstacle({ trace, input, nameOf }: NamedRun, part: OutagePart): string | undefined {
  switch (part.kind) {
    case 'leader failed':
      return `${nameOf(part.broker)} is still their leader`
    case 'follower failed':
      return `the leader still waits for ${nameOf(part.broker)}`
    case 'producer waits':
      return `the producer still waits for ${nameOf(part.broker)}`
    case 'too few replicas':
      return 'too few replicas are in sync'
    case 'no leader':
      return 'their partition has no leader'
    case 'no controller':
      if (hasOneReplica({ input })) return `${nameOf(part.broker)} has their only replica`
      return lacksMajorityIn(trace, part)
        ? 'the controllers have no majority, so no leader can move'
        : 'no controller is active, so no leader can move'
    default:
      return undefined
  }
}
