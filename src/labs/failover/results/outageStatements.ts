// The inputs that can cause each part of an outage. The words are those of the written explanations.

import type { Statement } from '../../../analysis/results/analysis.ts'
import { hasKind } from '../../../base/core/trace/trace.ts'
import { CLOSE } from '../../../simulation/client/trace/events.ts'
import { keys } from '../../../simulation/cluster/input/settingKeys.ts'
import { PARTITION } from '../../../simulation/cluster/trace/events.ts'
import { IN_FLIGHT } from '../../shared/client/commonRemedies.ts'
import { withMaximumKey } from '../../shared/client/events/settingValue.ts'
import { endsWithLag, followsNewController } from '../explanations/detection.ts'
import { asStatement, type PartFacts } from '../explanations/facts.ts'
import { controllerKeepsReplicaOut, explainPart } from '../explanations/parts.ts'
import { reconnectsToOldLeader } from '../explanations/producer.ts'
import { describeSharedZone, isHastyRestart } from '../explanations/replicas.ts'
import { hasOneReplica } from './failoverRun.ts'
import { lacksMajorityIn } from './outages.ts'
import { timerOf } from './producerWaits.ts'

type Tested = Omit<Statement, 'text'>

/** Returns undefined for a part that needs no explanation. */
export function partStatement(facts: PartFacts): Statement | undefined {
  const [explanation, tested] = [explainPart(facts), testedFor(facts)]
  return explanation && tested && asStatement({ ...tested, text: explanation.text })
}

function testedFor(facts: PartFacts): Tested | undefined {
  const restart = ['startupTime', 'catchUpTime', facts.sessionKey]
  // A lower minimum would also end the wait, but the restart is what takes the replicas away.
  const hasty = isHastyRestart(facts, facts.partition) ? ['restartWaitsFor'] : []
  const placement = describeSharedZone(facts) ? ['placement'] : []
  switch (facts.part.kind) {
    case 'leader failed':
    case 'follower failed':
      return testedForDetection(facts)
    case 'producer waits':
      return reconnectsToOldLeader(facts) ?? testedForProducerWait(facts)
    case 'too few replicas':
      return (
        controllerKeepsReplicaOut(facts) ?? {
          suspects: [...hasty, ...placement, keys.minIsr, 'replicas', ...restart],
          about: ['faults'],
        }
      )
    case 'no leader':
      return (
        controllerKeepsReplicaOut(facts) ?? {
          suspects: [...hasty, ...placement, 'replicas', keys.unclean, ...restart],
          about: ['faults'],
        }
      )
    case 'no controller':
      return testedForController(facts)
    case 'high watermark stuck':
      return { suspects: ['request.timeout.ms', 'shrinkReleasesWrites'] }
    case 'election':
      return { suspects: ['metadataDelay', 'metadataSpread'] }
    case 'follower backs off':
      return { suspects: [keys.fetchBackoff, 'metadataSpread'] }
    case 'sequence gap':
      return { suspects: ['delivery.timeout.ms'] }
    case 'backlog':
      return { suspects: [IN_FLIGHT, 'batch.size', 'rate', 'recordEvery', 'latency', 'zoneLatency'] }
    case 'backoff':
      return {
        suspects: ['retry.backoff.ms', 'retry.backoff.max.ms', 'reconnect.backoff.ms', 'reconnect.backoff.max.ms'],
      }
    default:
      return undefined
  }
}

/** acks is no suspect for a failed follower, because it only avoids the wait by giving up a guarantee. */
function testedForDetection(facts: PartFacts): Tested {
  const { trace, part, sessionKey } = facts
  const hasLagged = endsWithLag(facts)
  if (!hasKind(trace, part.endEvent, PARTITION) && !hasLagged)
    return { suspects: part.kind === 'leader failed' ? [sessionKey] : [sessionKey, keys.lagTime], about: ['faults'] }
  return { suspects: [hasLagged && !followsNewController(facts) ? keys.lagTime : sessionKey] }
}

function testedForController(facts: PartFacts): Tested {
  if (hasOneReplica(facts)) return { suspects: ['replicas'], about: ['faults'] }
  if (!lacksMajorityIn(facts.trace, facts.part)) return { suspects: [facts.input.election.decidedBy] }
  return { suspects: ['zones'], about: ['faults'], lacking: 'the controllers’ majority' }
}

function testedForProducerWait({ trace, part }: PartFacts): Tested | undefined {
  if (!part.wait) return undefined
  const { key, deadline } = timerOf(trace, part.wait)
  const suspects = withMaximumKey(key)
  // The Sender checks its requests only when its poll() returns, so a wait can outlast its deadline.
  const hasPassed = hasKind(trace, part.endEvent, CLOSE) || part.wait.to > deadline
  return hasPassed ? { suspects } : { suspects, about: ['faults'] }
}
