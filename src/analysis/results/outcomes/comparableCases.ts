// Prepares the cases in which the judge (judge.ts) can compare a measure. Some readings mean something else if the system
// never recovers.
//
// For example, all brokers stay offline. One client throws after 1.5 s, and the other returns normally after 301 s. Neither
// delivers a record, so the second is not the one that succeeds. It only keeps its caller waiting for longer.

import { keepsGrowing, type Measure, type Reading, type Readings } from '../../../base/core/measure.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import type { CasePair } from './beyondChance.ts'

/** Returns the cases in which both sides have the measure, and in which its readings can be compared. */
export function listComparableCases(scenario: Scenario, id: string, cases: readonly CasePair[]): CasePair[] {
  const { measures, outcomes, lines } = labOf(scenario)
  const isErrorTime = lines.measures.some((line) => line.id === id && line.isErrorTime)
  const endedWaitId = outcomes.find((outcome) => outcome.id === id)?.ends ?? ''

  const comparable: CasePair[] = []
  for (const pair of cases) {
    const [before, after] = pair.map((readings) => readings[id])
    if (!before || !after) continue
    if (isInVain(pair, id, endedWaitId)) continue
    if (measures[id].isLoss && losesAllOnBothSides(scenario, id, pair)) continue
    const isHopeless = pair.every((readings) => neverSucceeds(scenario, readings))
    if (isComparedByRate(scenario, measures[id], before, after))
      comparable.push([{ [id]: asFinal(before) }, { [id]: asFinal(after) }])
    else if (isHopeless) comparable.push([{ [id]: withoutError(before) }, { [id]: withoutError(after) }])
    else if (!isErrorTime) comparable.push(pair)
  }
  return comparable
}

/**
 * Returns whether a count fails to end its wait. To lack an election is no gain if the quorum never has a leader again.
 * More elections that still give no leader are worse in both ways, so that case counts.
 */
function isInVain(pair: CasePair, id: string, waitId: string): boolean {
  const [waiting, alsoWaiting] = pair.filter((readings) => readings[waitId]?.atLeast)
  if (!waiting) return false
  if (alsoWaiting) return pair.every((readings) => readings[waitId]?.isEndless)
  return pair.every((readings) => (waiting[id]?.value ?? 0) <= (readings[id]?.value ?? 0))
}

/** If the system never recovers on either side, all further records fail. A count that is lower so far has only started later. */
function losesAllOnBothSides(scenario: Scenario, id: string, pair: CasePair): boolean {
  return pair.every((readings) => {
    const wait = readings[findMainWait(scenario, readings) ?? '']
    return wait?.atLeast && readings[id]?.countedUntil !== undefined
  })
}

/**
 * Two counts that keep growing are a tie, because a quorum that never rests is no better for resting a little longer. But
 * the rate matters for records that fail, and if the scenario says for how long to count: 11 elections in 10 s, and 6.
 */
function isComparedByRate({ until }: Scenario, { isLoss }: Measure, before: Reading, after: Reading): boolean {
  const growAlike = keepsGrowing(before) && keepsGrowing(after) && before.countedUntil === after.countedUntil
  return growAlike && (isLoss || until !== 'auto')
}

const asFinal = ({ isEndless: _isEndless, countedUntil: _countedUntil, ...reading }: Reading): Reading => reading

/** Returns the id of the first wait of the lab that these readings have. */
const findMainWait = (scenario: Scenario, readings: Readings): string | undefined =>
  labOf(scenario).lines.measures.find((line) => line.class === 'wait' && readings[line.id])?.id

function neverSucceeds(scenario: Scenario, readings: Readings): boolean {
  const wait = readings[findMainWait(scenario, readings) ?? '']
  return Boolean(wait?.atLeast || wait?.fails)
}

/** Returns a wait of which only the length counts. */
function withoutError(reading: Reading): Reading {
  const isFinishedWait = reading.noun === undefined && !reading.atLeast && reading.severity !== 'none'
  return isFinishedWait ? { ...reading, fails: false, severity: 'problem' } : reading
}
