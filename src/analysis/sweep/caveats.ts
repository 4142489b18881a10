// Collects the warnings that belong next to the result of a sweep, because a safe range alone does not show them. For
// example, the runs can pass with a value that a broker would reject, or only because jitter is off.

import { formatPreciseDuration, formatResultDuration } from '../../base/core/text/duration.ts'
import { substitutionNotesOf } from '../../base/kafka/versions.ts'
import type { Experiment } from '../../base/runs/trial.ts'
import { inputOf } from '../../base/scenario/inputs/inputs.ts'
import type { NearMiss } from '../results/analysis.ts'
import { scenarioCaveatsOf } from '../results/notes/assumptions.ts'
import { joinNotes } from '../results/notes/joinNotes.ts'
import { textsOf } from '../results/notes/note.ts'
import type { Requirement } from '../results/requirementTypes.ts'
import type { CaseCheck } from '../trials/check.ts'
import { nearMissesOf } from '../trials/nearMiss.ts'
import { formatPosition } from './axis.ts'
import type { Span, SweepLine } from './findRanges.ts'
import { checksOf, type PlacedPoint, type SweepPoint } from './points.ts'
import type { SweepQuestion } from './question.ts'
import { describeUnrequired } from './runs.ts'
import { FAILURE } from './sides/sides.ts'

const NO_JITTER =
  'Jitter is off in this scenario, but real Kafka varies its backoffs and setup timeouts at random by ±20%. Turn jitter on before you rely on this result.'

/** Returns sentences about the values that the answer recommends. Without a safe range, they are about the axis's ends. */
export function* sweepCaveatsOf(question: SweepQuestion, line: SweepLine): Experiment<string[]> {
  const axis = question.axes.at(0)
  const safeRanges = line.spansOf()
  const hasSafeRange = safeRanges.length > 0
  const ends = axis ? findAcceptedEnds(line, hasSafeRange ? safeRanges : [axis]) : []
  const safeEnds = hasSafeRange ? ends : []

  const describedPoint = choosePointToDescribe(question, line.own, safeEnds)
  const describedChecks = checksOf([describedPoint])
  const labNotes = yield* findLabNotes(question, describedPoint)
  // Only `verify` looks for other harm in the runs of the user's own values.
  const verifiedChecks = axis ? [] : selectPlainChecks(question, line.own)
  const nearMisses = yield* findNearMisses(verifiedChecks)

  const caveats = [
    ...describeMissingNumbers(question),
    ...scenarioCaveatsOf(question.scenario),
    // These notes say if a release is simulated as another one.
    ...substitutionNotesOf(describedChecks.map((check) => check.scenario.variants[0].kafka)),
    ...describeIgnoredRace(question, line.own),
    ...verifiedChecks.flatMap((check) => describeUnrequiredFailures(question, check)),
    ...nearMisses.map(({ text }) => text),
    ...describeSettings(question, line.own, ends),
    ...describeFirstCaution(question, safeEnds),
    ...labNotes,
  ]
  if (describedChecks.some(lacksJitter)) caveats.push(NO_JITTER)
  return [...new Set(caveats)]
}

/** For `verify`, says what it means that `bothSides` has no limit or no delay. The answer of a sweep states both numbers. */
function describeMissingNumbers({ ownSides }: SweepQuestion): string[] {
  if (!ownSides) return []
  const { limit, delay, faultsAre, tradeOff } = ownSides
  const sentences: string[] = []
  if (limit === undefined)
    sentences.push(
      'bothSides has no limit, so only one side was tested: whether the timeout is too short. To test whether it is too long, add a "limit".',
    )
  // If the user's faults are the delay, they have their own length.
  if (delay === undefined && faultsAre !== 'delay')
    sentences.push(
      `bothSides has no delay, so the test used an example of ${formatPreciseDuration(tradeOff.delay.length)}. To test your own, add a "delay".`,
    )
  return sentences
}

/** Returns the points at the ends of these ranges, apart from those whose value is rejected. */
function findAcceptedEnds(line: SweepLine, ranges: readonly Span[]): PlacedPoint[] {
  const endPositions = ranges.flatMap(({ from, to }) => [from, to])
  return line.entries.filter(([position, point]) => endPositions.includes(position) && point.rejection === undefined)
}

/** Returns the point whose runs the caveats describe: the start of the first safe range, or else the user's own values. */
function choosePointToDescribe(
  question: SweepQuestion,
  ownPoint: SweepPoint,
  safeEnds: readonly PlacedPoint[],
): SweepPoint {
  // For both sides of a timeout, the user's own point is preferred. The lab's notes name the values of the run, so they
  // would speak of the start of the range as if the user had set that value.
  const prefersOwnPoint = question.sides !== undefined && ownPoint.rejection === undefined
  if (prefersOwnPoint || safeEnds.length === 0) return ownPoint
  const [, firstSafePoint] = safeEnds[0]
  return firstSafePoint
}

/** Runs the first case of each check with its trace, and returns what the lab notes about those runs. */
function* findLabNotes(question: SweepQuestion, point: SweepPoint): Experiment<string[]> {
  const texts: string[] = []
  for (const { cases, scenario } of selectChecksWithOwnLoad(question, point)) {
    const [firstCase] = cases.first(1)
    const [{ measured }] = yield [{ ...cases.trialOf(firstCase), withTrace: true }]
    if (!measured?.trace) continue
    const notes = question.model.notes?.(measured.trace, scenario, 0) ?? []
    texts.push(...textsOf(joinNotes([notes])))
  }
  return texts
}

/**
 * Returns the checks of a point, without that of a delay which the lab supplies. Such a delay can have a higher load than
 * the user's system, so notes about its runs would mislead.
 */
function selectChecksWithOwnLoad(question: SweepQuestion, point: SweepPoint): CaseCheck[] {
  const sides = question.sides ?? question.ownSides
  function isAboutLabsDelay({ id, situation }: Requirement): boolean {
    // `faultsAre` is `delay` if the user's own faults serve as the delay. The lab then supplies none.
    if (!sides || !situation || sides.faultsAre === 'delay') return false
    return id === sides.tradeOff.delay.measure
  }
  const checks = point.checks.filter((_, index) => index === FAILURE || !isAboutLabsDelay(question.requirements[index]))
  return checksOf([{ checks }])
}

/**
 * Returns the checks of the user's own requirements. The two sides of a timeout are meant to do harm, so they need no
 * warning.
 */
function selectPlainChecks({ requirements }: SweepQuestion, point: SweepPoint): CaseCheck[] {
  const checks = point.checks.filter((_, index) => !requirements[index].situation)
  return checksOf([{ checks }])
}

/** Returns the limits that are almost reached in checks that hold, and whose faults all have an effect. */
function* findNearMisses(checks: readonly CaseCheck[]): Experiment<NearMiss[]> {
  const nearMisses: NearMiss[] = []
  for (const { cases, tallies, own: readings, idleFaults = [] } of checks) {
    // There is a tally for each requirement. `idleFaults` are the faults that had no effect in any run.
    const holds = tallies.every(({ failed }) => failed === 0)
    if (!readings || idleFaults.length > 0 || !holds) continue
    nearMisses.push(...(yield* nearMissesOf(cases, tallies[0].worst, [readings])))
  }
  return nearMisses
}

/**
 * For `verify`, describes a run that misses the limit only through a rare timing, and so does not count for the verdict. A
 * sweep of both sides reports such a run in its own answer.
 */
function describeIgnoredRace({ ownSides }: SweepQuestion, { checks }: SweepPoint): string[] {
  if (!ownSides) return []
  const reading = checks[FAILURE]?.[0].rareRaceOf(FAILURE)?.reading
  if (!reading) return []
  const wait = formatResultDuration(reading.value)
  const text = ownSides.tradeOff.words.rareRace?.(reading.atLeast ? `at least ${wait}` : wait)
  return text ? [text] : []
}

/** Describes the failures in a check's first run that no requirement is about. */
function describeUnrequiredFailures({ scenario, requirements }: SweepQuestion, check: CaseCheck): string[] {
  const sentences: string[] = []
  for (const [id, reading] of Object.entries(check.own ?? {})) {
    const isRequired = requirements.some((requirement) => requirement.id === id)
    if (reading?.severity === 'failure' && !isRequired) sentences.push(describeUnrequired(scenario, id, reading))
  }
  return sentences
}

/** Returns the lab's warnings about the user's own settings, and then those that first appear at an end of a range. */
function describeSettings(question: SweepQuestion, ownPoint: SweepPoint, ends: readonly PlacedPoint[]): string[] {
  const sentences = listSettingWarnings(question, ownPoint)
  const mentioned = new Set(sentences)
  for (const [position, point] of ends) {
    for (const warning of listSettingWarnings(question, point)) {
      if (mentioned.has(warning)) continue
      mentioned.add(warning)
      sentences.push(`At ${formatPosition(question.axes[0], position)}, there is a warning about ${warning}`)
    }
  }
  return sentences
}

/** Returns the lab's warnings about the settings of a point. Each starts with the key of its setting. */
function listSettingWarnings({ model, axes, sides }: SweepQuestion, point: SweepPoint): string[] {
  const scenario = checksOf([point]).at(0)?.scenario
  if (!scenario) return []
  const sweptKey = axes.at(0)?.input.keyIn?.(scenario, 0)
  const marks = model.settingMarks?.(scenario, 0) ?? []
  const relevantMarks = marks.filter(({ key, isUnused, needsBound }) => {
    // `needsBound` marks a value that is valid only if the broker's minimum or maximum changes too. The answer about both
    // sides already has a line for that.
    if (needsBound && sides) return false
    // A setting without an effect matters only if it is the one that varies.
    return !isUnused || key === sweptKey
  })
  return relevantMarks.map(({ key, text }) => `${key}: ${text}`)
}

/** Warns of the first safe end whose value works in the runs, but lacks the margin that the lab knows it needs. */
function describeFirstCaution({ model, axes: [axis] }: SweepQuestion, safeEnds: readonly PlacedPoint[]): string[] {
  for (const [position, point] of safeEnds) {
    const [{ scenario }] = checksOf([point])
    const sweptKey = axis.input.keyIn?.(scenario, 0) ?? ''
    const caution = model.verification?.(scenario).cautionFor?.(sweptKey)
    if (caution) return [`At ${formatPosition(axis, position)}: ${caution}`]
  }
  return []
}

/** Returns whether the runs of a check have no jitter: the scenario has it off, and the cases do not turn it on. */
function lacksJitter({ scenario, cases }: CaseCheck): boolean {
  return !cases.addsJitter && inputOf(scenario, 'jitter')?.get(scenario, 0) === 'off'
}
