// Divides a time without writes or without reads into episodes, and explains one of them. Each episode is a part of the wait.

import { amountsDiffer, thresholds } from '../../../analysis/results/compare.ts'
import type { Episode, Portion } from '../../../analysis/results/explanations/makeup.ts'
import type { WrittenExplanation } from '../../../analysis/results/explanations/table.ts'
import { withConclusion } from '../../../analysis/results/explanations/table.ts'
import { lengthOf, type Range } from '../../../base/core/range.ts'
import { formatResultDuration } from '../../../base/core/text/duration.ts'
import { capitalize } from '../../../base/core/text/grammar.ts'
import { eventsOfKind, hasKind, NO_EVENT, timeOf } from '../../../base/core/trace/trace.ts'
import { CLOSE } from '../../../simulation/client/trace/events.ts'
import { POLL_TIMEOUT } from '../../../simulation/group/trace/events.ts'
import { describeAwaited, isConsumerPart, readPartsOf } from '../consumers/results/parts.ts'
import type { ConsumerPart, ReadPart } from '../consumers/results/readPeriods.ts'
import type { ReadGap } from '../consumers/results/readRun.ts'
import type { Outage, OutagePart } from '../results/outages.ts'
import type { Period } from '../results/periods.ts'
import { timerOf } from '../results/producerWaits.ts'
import { labelOutagePart } from '../results/waits.ts'
import { explainConsumerPart, explainWithLaterWait } from './consumers.ts'
import { endsWithSession } from './detection.ts'
import type { Facts, GroupFacts, PartFacts } from './facts.ts'
import { consumerMissesPoll } from './group.ts'
import { explainPart } from './parts.ts'
import { reconnectsToOldLeader, waitsForSessionAndRequest } from './producer.ts'

/** A time in which one partition waits. */
type Stall = Range & {
  readonly partition: number
  /** In order of time. */
  readonly parts: readonly ReadPart[]
  /** False if the run ends first. */
  readonly isOver: boolean
  /** The consumers wait, and not the producer. */
  readonly isOfReads: boolean
}

/** Its mechanism is the kind of its part. */
export type WaitEpisode = Episode & { readonly part: ReadPart; readonly stall: Stall }

/** These parts last until a fault ends. If the run ends in one, it matters more than any timeout before it. */
const lastingKinds: readonly ReadPart['kind'][] = [
  'too few replicas',
  'no leader',
  'no controller',
  'no consumer',
  'no coordinator',
  'metadata',
]

export function listOutageEpisodes(facts: Facts, outage: Outage | undefined): WaitEpisode[] {
  if (!outage) return []
  return toEpisodes({ ...outage, parts: facts.partsOf(outage), isOver: outage.next !== undefined, isOfReads: false })
}

export function listGapEpisodes(facts: GroupFacts, gap: ReadGap | undefined): WaitEpisode[] {
  if (!gap) return []
  const isOver = gap.event !== NO_EVENT
  const episodes = toEpisodes({ ...gap, parts: readPartsOf(facts, gap), isOver, isOfReads: true })
  if (isOver || episodes.some(({ isEndless }) => isEndless)) return episodes
  // The coordinator needs a controller too. Without one, the timeouts of the group are only consequences.
  const lastEpisodes = facts.outages
    .filter(({ next }) => !next)
    .flatMap((open) => listOutageEpisodes(facts, open).slice(-1))
  const withoutController = lastEpisodes.find(({ mechanism }) => mechanism === 'no controller')
  return withoutController ? [...episodes, withoutController] : episodes
}

function toEpisodes(stall: Stall): WaitEpisode[] {
  return stall.parts.map((part, index) => {
    // A timer runs during the parts before its own, so a faster election would not end it sooner.
    const timerStartAt = isConsumerPart(part) ? part.timer?.armedAt : part.wait?.from
    // That does not hold if the consumer stops before its timer expires.
    const stopsEarly = isConsumerPart(part) && part.timer !== undefined && part.timer.to < part.timer.deadline
    const isCutShort = stopsEarly && stall.parts.slice(index + 1).some(({ kind }) => kind === 'no consumer')
    const isOpen = !stall.isOver && part === stall.parts.at(-1)
    return {
      mechanism: part.kind,
      from: isCutShort ? part.from : Math.max(stall.from, timerStartAt ?? part.from),
      to: part.to,
      event: part.endEvent === NO_EVENT ? part.startEvent : part.endEvent,
      isEndless: isOpen && lastingKinds.includes(part.kind),
      isOrdinary: part.kind === 'request' || part.kind === 'reading',
      part,
      stall,
    }
  })
}

/** Explains one part of a wait. `group` is undefined without consumers. */
export function explainWaitEpisode(
  facts: Facts,
  group: GroupFacts | undefined,
  episode: WaitEpisode,
): WrittenExplanation | undefined {
  const explanation = explainStalledPart(facts, group, episode)
  return episode.stall.isOver ? explanation : withoutEnd(explanation)
}

/** Returns the explanation without the claim that a setting has ended the measured wait. */
export const withoutEnd = (explanation: WrittenExplanation | undefined): WrittenExplanation | undefined =>
  explanation && { ...explanation, endedBy: undefined }

function explainStalledPart(
  facts: Facts,
  group: GroupFacts | undefined,
  { part, stall }: WaitEpisode,
): WrittenExplanation | undefined {
  if (isConsumerPart(part)) return group && explainGroupPart(group, part, stall)
  const parts = stall.parts.filter((each): each is OutagePart => !isConsumerPart(each))
  const ofPart = { ...facts, part, parts, partition: stall.partition, isOfReads: stall.isOfReads }
  const ofReads = stall.isOfReads ? consumerWaitsForProducer(ofPart) : undefined
  return explainRepeatedWaits(ofPart) ?? ofReads ?? explainWithNextWait(ofPart)
}

function explainGroupPart(group: GroupFacts, part: ConsumerPart, stall: Stall): WrittenExplanation | undefined {
  const { trace, input } = group
  const explanation = explainWithLaterWait(group, part, stall.parts) ?? explainConsumerPart(group, part)
  const hasSuccessor = input.group.world.consumers.length > 1
  if (!explanation || !hasSuccessor || !['rebalance', 'processing'].includes(part.kind)) return explanation
  // A consumer that misses its poll causes the rebalances that follow.
  const missed = eventsOfKind(trace, POLL_TIMEOUT).find(
    (event) => stall.from < timeOf(trace, event) && timeOf(trace, event) < stall.to,
  )
  if (missed === undefined) return explanation
  const ofPoll = consumerMissesPoll(group, missed)
  const suspects = [...(ofPoll.suspects ?? []), ...(explanation.suspects ?? [])]
  return { ...ofPoll, text: `${explanation.text} ${ofPoll.text}`, suspects }
}

/**
 * A failed broker that leads some partitions also holds up those that it only follows, so the headline counts more.
 * If one of those waits longest by a few ms, acks must not get the blame for what the failed leader causes anyway.
 */
export function withFollowerWaits(
  facts: Facts,
  { part }: WaitEpisode,
  explanation: WrittenExplanation | undefined,
): WrittenExplanation | undefined {
  if (part.kind === 'follower failed' && explanation && leadsAsLong(facts, part)) {
    const text = `${capitalize(facts.nameOf(part.broker, part))} is itself the leader of another partition, whose writes stop just as long with any value of acks. ${explanation.text}`
    return { ...explanation, text }
  }
  if (part.kind !== 'leader failed' || !facts.input.config.waitsForIsr) return explanation
  const holdsUpLeader = ({ state, broker, from, to }: Period): boolean =>
    state === 'follower failed' && broker === part.broker && from < part.to && part.from < to
  if (!facts.periods.some((periods) => periods.some(holdsUpLeader))) return explanation
  return withConclusion(explanation, 'The partitions in which that broker is a follower wait just as long.')
}

/** Returns whether the broker that holds up a partition as its follower is the failed leader of another one for about as long. */
function leadsAsLong({ periods }: Facts, part: WaitEpisode['part']): boolean {
  const coversPart = ({ state, broker, from, to }: Period): boolean => {
    const overlapMs = Math.min(to, part.to) - Math.max(from, part.from)
    return (
      state === 'leader failed' && broker === part.broker && !amountsDiffer(thresholds.large, overlapMs, lengthOf(part))
    )
  }
  return periods.some((ofPartition) => ofPartition.some(coversPart))
}

/** Returns one sentence about a further portion of a wait, which can come before or after the main one. */
export function mentionWait(facts: Facts, { main: { part }, amount }: Portion<WaitEpisode>): WrittenExplanation {
  const time = formatResultDuration(amount)
  if (part.kind === 'no consumer') return { text: `The wait also includes ${time} in which no consumer is running.` }
  if (isConsumerPart(part))
    return { text: `The consumers also wait ${time} for ${describeAwaited(facts.trace, part)}.` }
  const broker = facts.nameOf(part.broker, part)
  switch (part.kind) {
    case 'leader failed':
      return { text: `The wait also includes ${time} in which ${broker} is still the leader.` }
    case 'follower failed':
      return { text: `The wait also includes ${time} in which the leader waits for its follower, ${broker}.` }
    case 'too few replicas':
      return { text: `The wait also includes ${time} in which too few replicas are in sync.` }
    case 'backoff':
      return { text: `The producer also pauses for ${time} between its attempts.` }
    case 'producer waits':
      return { text: `The producer also waits ${time} for a response from ${broker}.` }
    default:
      return { text: `The clients also wait ${time} for ${labelOutagePart(facts, part).label}.` }
  }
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
