// The events of a failover that a story can tell.

import type { LabMilestone } from '../../../analysis/results/result.ts'
import { memoize } from '../../../base/core/memoize.ts'
import { capitalize, formatList } from '../../../base/core/text/grammar.ts'
import { fieldOf, hasRule, kindOf, rowsOfKind, type Trace, wordAt } from '../../../base/core/trace/trace.ts'
import {
  COORDINATOR_MOVED,
  REMOVED_BY_REPLACED,
  WAIT_EXPIRED,
} from '../../../simulation/cluster/trace/consumerEvents.ts'
import * as kind from '../../../simulation/cluster/trace/events.ts'
import * as rule from '../../../simulation/cluster/trace/rules.ts'
import { clientMilestoneOf } from '../../shared/client/explain/milestones.ts'
import { groupMilestoneOf } from '../../shared/group/explain/milestones.ts'
import { eventBehindWrites } from '../results/periods.ts'
import { brokerName, isElection, lacksMajority } from '../trace/rows.ts'
import { partitionAt } from './sentences.ts'

/** The events with which a leader starts to reject writes. A removal for lagging is left out, because it is told as an expiry. */
const rejectionStartsIn = memoize((trace: Trace): ReadonlySet<number> => {
  const rejections = rowsOfKind(trace, kind.WRITES).filter((row) => wordAt(trace, row, 'state') === 'too few replicas')
  return new Set(
    rejections.map((row) => eventBehindWrites(trace, row)).filter((row) => !hasRule(trace, row, rule.FOLLOWER_LAGS)),
  )
})

export function milestoneOf(trace: Trace, row: number): LabMilestone | undefined {
  const has = (why: number): boolean => hasRule(trace, row, why)
  const broker = (field: string): string => brokerName(trace, fieldOf(trace, row, field))
  if (rejectionStartsIn(trace).has(row))
    return {
      role: 'harm',
      text: 'Fewer replicas are in sync than min.insync.replicas requires, so the leader rejects writes.',
    }
  switch (kindOf(trace, row)) {
    case kind.SESSION:
      if (has(rule.SESSION_EXPIRED)) return { role: 'expiry', effect: `the controller fences ${broker('broker')}` }
      return has(rule.ZOOKEEPER_SESSION_EXPIRED)
        ? { role: 'expiry', effect: `ZooKeeper removes ${broker('broker')}` }
        : { role: 'change' }
    case kind.PARTITION: {
      // COORDINATOR_MOVED tells the election in the offsets partition.
      const isOfTopic = trace.subjects.some(({ partition }) => partition === fieldOf(trace, row, 'partition'))
      if (has(rule.NO_CANDIDATE)) return { role: 'harm' }
      if (has(rule.FOLLOWER_LAGS)) {
        const followers = formatList(
          kind.fromBits(fieldOf(trace, row, 'changed')).map((each) => brokerName(trace, each)),
        )
        return {
          role: 'expiry',
          effect: `its next check removes ${followers} from the ISR of ${partitionAt(trace, row)}`,
        }
      }
      if (!isElection(trace, row)) return { role: 'change' }
      const text = `${capitalize(broker('leader'))} becomes the leader of ${partitionAt(trace, row)}.`
      return { role: isOfTopic ? 'election' : 'change', ...(has(rule.CLEAN_ELECTION) && { text }) }
    }
    case kind.QUORUM:
      if (has(rule.CONTROLLER_ELECTED)) return { role: 'election', effect: 'another controller becomes active' }
      return { role: lacksMajority(trace, row) ? 'harm' : 'change' }
    case kind.PROCESS:
      if (has(rule.REGISTRATION_TIMEOUT) || has(rule.SHUTDOWN_TIMEOUT)) return { role: 'expiry' }
      return has(rule.OLD_NODE) || ['stopping', 'running'].includes(wordAt(trace, row, 'state'))
        ? { role: 'change' }
        : undefined
    case kind.HEARTBEAT_WAITS:
      return { role: 'change' }
    case kind.HEARTBEAT_EXPIRED:
      return { role: 'expiry', effect: 'that heartbeat fails', isMinor: true }
    case kind.TRUNCATED:
      return { role: 'harm' }
    case WAIT_EXPIRED: {
      const action = wordAt(trace, row, 'api') === 'setup' ? 'stops connecting to' : 'disconnects from'
      return { role: 'expiry', effect: `it ${action} ${broker('broker')}` }
    }
    case COORDINATOR_MOVED:
      return { role: 'election' }
    case REMOVED_BY_REPLACED:
      return { role: 'change' }
    default:
      return clientMilestoneOf(trace, row) ?? groupMilestoneOf(trace, row)
  }
}
