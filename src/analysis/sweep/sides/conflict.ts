// No value of a timeout meets both sides: each one that outlasts the delay misses the limit. This file finds out what the
// user can do then.
//
// For example, a consumer can freeze for 10 s, so the session timeout must be 13 s. Reading then stops for 16 s after a
// crash, but the limit is 15 s. The worst run shows that 3 s of that are the wait for the next heartbeat, and further runs
// show that a shorter heartbeat interval meets the limit.
//
// The changes are the lab's remedies, and half of each timer that takes a large part of the wait. They are tried one at a time.

import { type Experiment, together } from '../../../base/runs/trial.ts'
import { variableInputsOf } from '../../../base/scenario/inputs/inputs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { type TriedChange, toTriedChange } from '../../advice/remedies/triedChange.ts'
import { candidatesIn } from '../../advice/requirements/valueSearch.ts'
import { findCauseCandidates } from '../../causes/candidates.ts'
import { keyInForce, listScaledValues } from '../../causes/changes.ts'
import type { CauseSubject } from '../../causes/subject.ts'
import { describeWaitParts, traceFailureCase } from '../../causes/tracedCase.ts'
import type { ValueChange } from '../../results/applied.ts'
import { applyValueChanges } from '../../results/applied.ts'
import { compareReadings, thresholds } from '../../results/compare.ts'
import { Cases } from '../../trials/cases.ts'
import { CaseCheck, ROUND_VALUE_STARTS, runJobs } from '../../trials/check.ts'
import type { TestedRun } from '../../trials/tally.ts'
import { SAMPLE, type SweepLine } from '../findRanges.ts'
import type { SweepQuestion } from '../question.ts'
import { DELAY, FAILURE, inDelay, inFailure } from './sides.ts'
import type { Sides } from './tradeOff.ts'

/** What the runs show about the value that comes closest to the limit. Times are in ms. */
export type Conflict = {
  readonly at: number
  /** The run with the longest wait after the failure, and the sentence about the parts of that wait. */
  readonly worstWait: TestedRun
  readonly waitParts: string
  /** How many changes of other settings were run together with the value. */
  readonly triedCount: number
  /** One of them that shortens the longest wait, and with which the delay still does no harm. */
  readonly help: { readonly settings: readonly ValueChange[]; readonly wait: number } | undefined
}

/** The value that comes closest, in the user's system. */
type Closest = {
  readonly question: SweepQuestion
  readonly sides: Sides
  readonly system: Scenario
  readonly worstWait: TestedRun
}

/** A change, and its runs of the failure so far. */
type Attempt = { readonly change: TriedChange; readonly check: CaseCheck }

/** So many changes get the full test. Each takes about as long as one end of a safe range. */
const MAX_FULL_TESTS = 2

/** `line` is the finished search of a variant, and `at` is its best compromise in ms. */
export function* findConflict(
  question: SweepQuestion,
  sides: Sides,
  line: SweepLine,
  at: number,
): Experiment<Conflict | undefined> {
  const check = line.entries.find(([position]) => position === at)?.[1].checks[FAILURE]?.[0]
  if (!check) return undefined
  const worstWait = check.tallyOf(FAILURE).worst
  const { measure } = sides.tradeOff.failure
  const traced = yield* traceFailureCase(check.cases, worstWait, measure)
  const waitParts = traced ? describeWaitParts(question.model, traced, measure) : ''

  const closest = { question, sides, system: question.axes[0].input.set(line.variant, [0], at), worstWait }
  const tried = listOtherChanges(closest, traced)
  return { at, worstWait, waitParts, triedCount: tried.length, help: yield* findHelp(closest, tried) }
}

/** Returns the changes against the wait that leave the timeout, the design and the guarantees as they are. */
function listOtherChanges({ question, sides, system }: Closest, traced: CauseSubject | undefined): TriedChange[] {
  const { model, axes } = question
  const failing = inFailure(system, sides)
  const changes = candidatesIn(model, failing)
    .filter(({ remedy }) => remedy.reduces?.includes(sides.tradeOff.failure.measure))
    .filter(({ remedy }) => !remedy.isDesign && !remedy.givesUp)
    .flatMap((candidate) => candidate.changes)

  const longTimers = traced ? findCauseCandidates(model, traced).timers : []
  for (const input of longTimers) {
    const [half] = listScaledValues(failing, input, [0.5])
    const halved = toTriedChange(failing, model, variableInputsOf(failing), { [input.id]: half })
    if (halved) changes.push(halved)
  }
  const timeoutKey = keyInForce(failing, axes[0].input)
  return changes.filter(({ settings }) => settings.every(({ input, id }) => input.keyIn && id !== timeoutKey))
}

/** Samples each change, and gives the full test to those with the shortest wait. */
function* findHelp(closest: Closest, changes: readonly TriedChange[]): Experiment<Conflict['help']> {
  const { question, sides, system, worstWait } = closest
  const waitOf = ({ check }: Attempt): number => check.tallyOf(0).most
  const attempts = yield* together(changes.map((change) => sampleChange(closest, change)))
  const promising = attempts.filter(({ check }) => isClearlyShorter(closest, check))
  promising.sort((a, b) => waitOf(a) - waitOf(b))

  for (const attempt of promising.slice(0, MAX_FULL_TESTS)) {
    const { change, check } = attempt
    yield* check.testFully([worstWait], { mostStarts: ROUND_VALUE_STARTS, dependsOnChance: true })
    if (!isClearlyShorter(closest, check)) continue
    const delayCheck = checkOf(question, inDelay(applyValueChanges(system, 0, change.settings), sides), DELAY)
    yield* runJobs(delayCheck.first())
    yield* delayCheck.testFully([], { mostStarts: ROUND_VALUE_STARTS })
    if (delayCheck.tallyOf(0).failed === 0) return { settings: change.settings, wait: waitOf(attempt) }
  }
  return undefined
}

function* sampleChange(closest: Closest, change: TriedChange): Experiment<Attempt> {
  const check = checkOf(closest.question, change.scenario, FAILURE)
  yield* runJobs([...check.first(), ...check.repeat([closest.worstWait])])
  if (isClearlyShorter(closest, check)) yield* runJobs(check.sample(...SAMPLE))
  return { change, check }
}

function checkOf({ model, requirements, budget }: SweepQuestion, scenario: Scenario, side: number): CaseCheck {
  return new CaseCheck(new Cases(model, scenario), [requirements[side]], { isVerdict: false, budget })
}

/** Returns whether the longest wait of a check is shorter than that without the change. An earlier error does not count. */
function isClearlyShorter({ question, worstWait }: Closest, check: CaseCheck): boolean {
  const { measure, mustSucceed } = question.requirements[FAILURE]
  const { worst, failed, untested } = check.tallyOf(0)
  if (!worstWait.reading || !worst.reading || untested > 0) return false
  if (mustSucceed && worst.reading.fails) return false
  // A small share of a long wait matters too, if the limit is then met.
  const threshold = failed === 0 ? { ...thresholds.worstCase, factor: 1 } : thresholds.worstCase
  return compareReadings(measure, worstWait.reading, worst.reading, threshold) === 'better'
}
