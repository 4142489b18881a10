// Divides a client's wait into its setbacks, and the ordinary time around them. The mechanism of a setback is its problem.

import { type Episode, findMakeup, type Portion } from '../../../analysis/results/explanations/makeup.ts'
import type { WrittenExplanation } from '../../../analysis/results/explanations/table.ts'
import { partsWithin, sharesOf, type WaitPart } from '../../../analysis/results/waits/wait.ts'
import { joinRanges, lengthOf, type Range } from '../../../base/core/range.ts'
import { formatDuration, formatResultDuration } from '../../../base/core/text/duration.ts'
import { capitalize } from '../../../base/core/text/grammar.ts'
import { LATENCY, rules } from '../../../base/core/trace/rules.ts'
import { NO_EVENT, type Trace } from '../../../base/core/trace/trace.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { describeSetback } from './setbackSentences.ts'
import { faultBehind, type Setback, setbacksOf } from './setbacks.ts'

/** It has no setback if no connection has a problem in that time. */
export type WaitEpisode = Episode & { readonly setback?: Setback }

/** Returns the episodes of a wait. With `brokers`, only setbacks with those brokers count. */
export function listWaitEpisodes(trace: Trace, wait: Range, brokers?: ReadonlySet<string>): WaitEpisode[] {
  const episodes: WaitEpisode[] = []
  for (const setback of setbacksOf(trace)) {
    const { problem, attempt, end } = setback
    const from = Math.max(setback.from, wait.from)
    const to = Math.min(setback.to, wait.to)
    if (to <= from || (brokers && !brokers.has(attempt.name))) continue
    const event = end === 'recovered' || setback.to > wait.to ? NO_EVENT : attempt.endEvent
    const isFalseAlarm = problem === 'slow handshake' || problem === 'slow response'
    episodes.push({ mechanism: problem, from, to, event, isFalseAlarm, setback })
  }
  episodes.sort((a, b) => a.from - b.from)

  let from = wait.from
  for (const troubled of [...joinRanges(episodes), { from: wait.to, to: wait.to }]) {
    if (troubled.from > from)
      episodes.push({ mechanism: 'no setback', from, to: troubled.from, event: NO_EVENT, isOrdinary: true })
    from = troubled.to
  }
  return episodes
}

/** Returns the setback that stands for a portion. One that has ended says more than one that the end of the wait cuts off. */
export function setbackOf({ episodes, main }: Portion<WaitEpisode>): Setback | undefined {
  let longest: WaitEpisode | undefined
  for (const episode of episodes) {
    const hasEnded = episode.setback?.end !== 'open' && episode.setback?.to === episode.to
    if (hasEnded && (!longest || lengthOf(episode) > lengthOf(longest))) longest = episode
  }
  return (longest ?? main).setback
}

/** Returns the setback that an explanation of a wait would start with. */
export function mainSetbackIn(trace: Trace, wait: Range, brokers?: ReadonlySet<string>): Setback | undefined {
  const portion = findMakeup(listWaitEpisodes(trace, wait, brokers)).at(0)
  return portion && setbackOf(portion)
}

/** Returns one sentence about a further portion of a wait, whose parts are `parts`. */
export function mentionPortion(
  { trace, scenario }: { readonly trace: Trace; readonly scenario: Scenario },
  parts: readonly WaitPart[],
  portion: Portion<WaitEpisode>,
): WrittenExplanation | undefined {
  const setback = setbackOf(portion)
  if (!setback) return mentionOrdinaryTime(parts, portion)
  const isHealthy = !faultBehind(trace, setback, 'slow link')
  if (setback.problem !== 'slow handshake' || setback.end !== 'setup timeout' || !isHealthy)
    return { text: describeSetback(trace, setback) }
  const { name, setupTimeout } = setback.attempt
  const roundTripMs = 2 * scenario.world.latency
  const broker = capitalize(name)
  if (roundTripMs < setupTimeout)
    return { text: `${broker} is healthy, but the client gives up on it too, because it connects too slowly.` }
  return {
    text: `${broker} is healthy, but the client gives up on it too, because a connection needs ${formatDuration(roundTripMs)}, which is longer than the timeout.`,
  }
}

function mentionOrdinaryTime(parts: readonly WaitPart[], { episodes }: Portion): WrittenExplanation | undefined {
  const largest = sharesOf(episodes.flatMap((episode) => partsWithin(parts, episode))).at(0)
  if (!largest) return undefined
  const time = formatResultDuration(largest.total)
  if (largest.rule === rules[LATENCY]) return { text: `Round trips take another ${time}.` }
  if (largest.tone === 'backoff') return { text: `The client also pauses for ${time} between its attempts.` }
  return { text: `The client also waits ${time} for ${largest.label}.` }
}
