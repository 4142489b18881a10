// Explains a whole time without writes or without reads by the part that decides its length.

import type { WrittenExplanation } from '../../../analysis/results/explanations/table.ts'
import { hasKind } from '../../../base/core/trace/trace.ts'
import { CLOSE } from '../../../simulation/client/trace/events.ts'
import { byReadInfluence, isConsumerPart, readPartsOf } from '../consumers/results/parts.ts'
import type { ReadPart } from '../consumers/results/readPeriods.ts'
import type { ReadGap } from '../consumers/results/readRun.ts'
import { type Outage, type OutagePart, sortByInfluence } from '../results/outages.ts'
import { timerOf } from '../results/producerWaits.ts'
import { explainConsumerPart, explainWithLaterWait } from './consumers.ts'
import { endsWithSession } from './detection.ts'
import type { Facts, GroupFacts, PartFacts } from './facts.ts'
import { explainPart } from './parts.ts'
import { reconnectsToOldLeader, waitsForSessionAndRequest } from './producer.ts'

/** These parts last until a fault ends. If the run ends in one, it matters more than any timeout before it. */
const lastingKinds: readonly ReadPart['kind'][] = [
  'too few replicas',
  'no leader',
  'no controller',
  'no consumer',
  'no coordinator',
  'metadata',
]

export function explainOutage(facts: Facts, outage: Outage): WrittenExplanation | undefined {
  const parts = facts.partsOf(outage)
  const isOver = outage.next !== undefined
  const part = findDecidingPart(parts, sortByInfluence(parts), isOver)
  if (!part) return undefined
  const ofPart = { ...facts, part, parts, partition: outage.partition }
  const explanation = explainRepeatedWaits(ofPart) ?? explainWithNextWait(ofPart)
  return isOver ? explanation : withoutEnd(explanation)
}

export function explainReadGap(facts: GroupFacts, gap: ReadGap): WrittenExplanation | undefined {
  const parts = readPartsOf(facts, gap)
  const isOver = gap.event >= 0
  const part = findDecidingPart(parts, byReadInfluence(parts), isOver)
  const explanation = part && explainReadPart(facts, gap, part, parts)
  return isOver ? explanation : withoutEnd(explanation)
}

/** Returns the explanation without the claim that a setting has ended the measured wait. */
export const withoutEnd = (explanation: WrittenExplanation | undefined): WrittenExplanation | undefined =>
  explanation && { ...explanation, endedBy: undefined }

function findDecidingPart<Part extends ReadPart>(
  inOrder: readonly Part[],
  mostInfluentialFirst: readonly Part[],
  isOver: boolean,
): Part | undefined {
  const last = inOrder.at(-1)
  if (!isOver && last && lastingKinds.includes(last.kind)) return last
  return mostInfluentialFirst.at(0)
}

function explainReadPart(
  facts: GroupFacts,
  { partition }: ReadGap,
  part: ReadPart,
  all: readonly ReadPart[],
): WrittenExplanation | undefined {
  if (isConsumerPart(part)) return explainWithLaterWait(facts, part, all) ?? explainConsumerPart(facts, part)
  const parts = all.filter((each): each is OutagePart => !isConsumerPart(each))
  const ofPart = { ...facts, part, parts, partition }
  return explainRepeatedWaits(ofPart) ?? consumerWaitsForProducer(ofPart) ?? explainWithNextWait(ofPart)
}

/** If the producer waits for the same broker again and again, the length of one wait does not explain the whole. */
function explainRepeatedWaits(facts: PartFacts): WrittenExplanation | undefined {
  const { part, parts } = facts
  const last = part.wait && parts.findLast(({ wait }) => wait?.broker === part.broker)
  return last && reconnectsToOldLeader({ ...facts, part: last })
}

function explainWithNextWait(facts: PartFacts): WrittenExplanation | undefined {
  const replacesLeader = facts.part.kind === 'leader failed' && endsWithSession(facts)
  return (replacesLeader ? waitsForSessionAndRequest(facts) : undefined) ?? explainPart(facts)
}

/** A time without reads has a part of the producer only while the consumer is ready. */
function consumerWaitsForProducer({
  trace,
  part,
  setting,
  nameOf,
  timersOf,
}: PartFacts): WrittenExplanation | undefined {
  const { wait } = part
  if (!wait || wait.to > part.to || !hasKind(trace, wait.endEvent, CLOSE)) return undefined
  const { key } = timerOf(trace, wait)
  return {
    text: `The consumer is ready, but there is nothing new to read. The producer waits for ${nameOf(wait.broker, wait)} until the producer’s ${setting(key)} expires.`,
    timers: timersOf(key),
    endedBy: key,
  }
}
