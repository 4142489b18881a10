// The headline about one or two variants, and the event that explains it.

import { capitalize, formatCount } from '../../../core/text/grammar.ts'
import type { Trace } from '../../../core/trace/trace.ts'
import { formatResultDuration } from '../../../results/answer.ts'
import type { ComparedVariant, Headline, ResultTone } from '../../../results/result.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import { seedOf } from '../../../scenario/variantWorld.ts'
import type { LabResults } from '../../lab.ts'
import { electionsOf, fetchTimeouts } from './elections.ts'
import { openingViewOf } from './openingView.ts'
import { outcomeOf } from './outcome.ts'
import { type ComparedRun, isSubject, observerTimes, reasonFor } from './reason.ts'
import { quorumVariantRuns } from './variantRuns.ts'
import { leaderlessTime } from './workingLeader.ts'

/** A result as a noun phrase that can follow "has". `predicate` is a better wording after a subject. */
type Finding = { readonly text: string; readonly tone: ResultTone; readonly predicate?: string }

export function headline(
  scenario: Scenario,
  traces: readonly Trace[],
  first: ComparedVariant,
  second?: ComparedVariant,
): Headline {
  const runs = quorumVariantRuns(scenario, traces)
  const [a, b] = [first, second ?? first].map(
    ({ index, name }): ComparedRun => ({
      ...runs[index],
      index,
      name,
      seed: seedOf(scenario, index),
    }),
  )
  const [start, ...rest] = second ? compare(a, b) : clause(isSubject(a.name) ? a.name : 'The quorum', mainFinding(a, a))
  const capitalized = typeof start === 'string' ? capitalize(start) : { ...start, text: capitalize(start.text) }
  return { sentence: [capitalized, ...rest], reason: reasonFor(a, b) }
}

function compare(a: ComparedRun, b: ComparedRun): Headline['sentence'] {
  const [ofA, ofB] = [mainFinding(a, b), mainFinding(b, a)]
  const observers = compareObservers(a, b)
  if (observers) return observers
  const areSubjects = isSubject(a.name) && isSubject(b.name)
  const { kind } = outcomeOf(a)
  // Minor differences must not hide that both variants lose their leader.
  const minor = kind === 'margin' || kind === 'kept' ? [electionFinding, busyLoopFinding] : []
  const different = [[ofA, ofB], ...minor.map((find) => [find(a), find(b)])].find(([x, y]) => x.text !== y.text)
  const both = areSubjects ? `${a.name} and ${b.name} both` : 'Both variants'
  if (!different)
    return kind === 'kept' ? [`${both} `, { text: 'keep their leader', tone: ofA.tone }] : [`${both} have `, ofA]
  return areSubjects
    ? [...clause(a.name, different[0]), ', ', ...clause(b.name, different[1])]
    : [different[0], ` with ${a.name}, `, different[1], ` with ${b.name}`]
}

const clause = (subject: string, { text, tone, predicate }: Finding): Headline['sentence'] =>
  predicate ? [`${subject} `, { text: predicate, tone }] : [`${subject} has `, { text, tone }]

function mainFinding(run: ComparedRun, other: ComparedRun): Finding {
  const { kind, ms, isOngoing, elections, tone } = outcomeOf(run)
  const time = formatResultDuration(ms, [outcomeOf(other).ms])
  switch (kind) {
    case 'margin':
      // A margin cannot be compared with an election.
      return { text: electionsOf(other.trace, other.world).length > 0 ? elections : `${time} margin`, tone }
    case 'kept': {
      // Next to a stable quorum, which also keeps its leader, the timeouts are the difference.
      const timeouts = fetchTimeouts(run.trace).length
      if (timeouts > 0 && outcomeOf(other).kind === 'margin')
        return electionsOf(run.trace, run.world).length > 0
          ? { text: elections, tone: 'setting' }
          : { text: `${formatCount(timeouts, 'timeout')} but no election`, tone: 'setting' }
      return { text: 'no leader change', predicate: 'keeps its leader', tone }
    }
    case 'replaced':
      return { text: elections, tone }
    case 'leaderless': {
      // If the other leader is unavailable for a while too, the election is the difference.
      const isOutageInBoth = outcomeOf(other).kind === 'margin' && leaderlessTime(other.trace, other.world) > 0
      if (isOutageInBoth && electionsOf(run.trace, run.world).length > 0) return { text: elections, tone }
      const isComparable = outcomeOf(other).kind !== 'leaderless' || hasLeaderChurn(other)
      if (hasLeaderChurn(run) && isComparable && elections !== outcomeOf(other).elections)
        return { text: elections, tone }
      const neverRecovers = isOngoing && !electionsOf(run.trace, run.world).some(({ won }) => won)
      return { text: `no leader for ${neverRecovers ? 'at least ' : ''}${time}`, tone }
    }
    case 'stopped':
      return { text: 'too many events to simulate', tone }
  }
}

/** Working leaders are replaced repeatedly. The number of elections then says more than the sum of the short outages. */
function hasLeaderChurn({ trace, world }: ComparedRun): boolean {
  const all = electionsOf(trace, world)
  return all.every(({ need }) => need === 'unnecessary') && all.filter(({ won }) => won).length > 1
}

const electionFinding = (run: ComparedRun): Finding => ({
  text: outcomeOf(run).elections,
  tone: electionsOf(run.trace, run.world).length > 0 ? 'bad' : 'plain',
})

function busyLoopFinding(run: ComparedRun): Finding {
  const { busyLoop } = outcomeOf(run)
  return busyLoop > 0
    ? { text: `a busy loop for ${formatResultDuration(busyLoop)}`, tone: 'bad' }
    : { text: 'no busy loop', tone: 'good' }
}

function compareObservers(a: ComparedRun, b: ComparedRun): Headline['sentence'] | undefined {
  const times = observerTimes(a, b)
  if (!times) return undefined
  const [first, second] = times.map((at): Finding => ({ text: formatResultDuration(at, times), tone: 'setting' }))
  return ['An observer finds the new leader at ', first, ` with ${a.name}, `, second, ` with ${b.name}`]
}

/** The most important opening event of the compared variants. The earlier one wins a tie. */
export const firstEvent: LabResults['firstEvent'] = (scenario, traces, compared) => {
  const [{ variant, row }] = quorumVariantRuns(scenario, traces)
    .flatMap(({ trace, world }, variant) =>
      compared.includes(variant) ? [{ variant, ...openingViewOf(trace, world) }] : [],
    )
    .sort((a, b) => b.rank - a.rank || a.at - b.at)
  return { variant, row }
}
