// What a safe range does not show: values that a broker rejects, steps that were skipped, and missing jitter.

import type { Readings } from '../../base/core/measure.ts'
import { formatResultDuration } from '../../base/core/text/duration.ts'
import { substitutionNotesOf } from '../../base/kafka/versions.ts'
import type { Experiment } from '../../base/runs/trial.ts'
import { inputOf } from '../../base/scenario/inputs/inputs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { NearMiss } from '../results/analysis.ts'
import type { SettingMark } from '../results/labModel.ts'
import { scenarioCaveatsOf } from '../results/notes/assumptions.ts'
import { joinNotes } from '../results/notes/joinNotes.ts'
import { type LabNote, textsOf } from '../results/notes/note.ts'
import type { Requirement } from '../results/requirementTypes.ts'
import type { CaseCheck } from '../trials/check.ts'
import { nearMissesOf } from '../trials/nearMiss.ts'
import { formatPosition } from './axis.ts'
import type { SweepLine } from './findRanges.ts'
import { checksOf, type SweepPoint } from './points.ts'
import type { Question } from './question.ts'
import { describeUnrequired } from './runs.ts'
import { FAILURE } from './sides/sides.ts'

/** Sentences about the values that the answer recommends. Without a safe range, they are about the ends of the axis. */
export function* sweepCaveatsOf(question: Question, line: SweepLine): Experiment<string[]> {
  const {
    model,
    axes: [axis],
  } = question
  const safe = line.spansOf()
  const ends = (safe.length > 0 ? safe : axis ? [axis] : []).flatMap(({ from, to }) => [from, to])
  const entries = line.entries.filter(([at, { rejection }]) => ends.includes(at) && rejection === undefined)
  const matters = ({ key, isUnused, needsBound }: SettingMark, system: Scenario): boolean => {
    // The answer about both sides has the line for the broker's bound.
    if (needsBound && question.sides) return false
    return !isUnused || key === axis?.input.keyIn?.(system, 0)
  }
  const marksOf = (point: SweepPoint): string[] => {
    const system = checksOf([point]).at(0)?.scenario
    if (!system) return []
    const marks = model.settingMarks?.(system, 0) ?? []
    return marks.filter((mark) => matters(mark, system)).map(({ key, text }) => `${key}: ${text}`)
  }
  const ofOwn = marksOf(line.own)
  const marks = entries.flatMap(([at, point]) =>
    marksOf(point).flatMap((text) => (ofOwn.includes(text) ? [] : { text, at })),
  )
  const ofEnds = marks
    .filter(({ text }, n) => marks.findIndex((each) => each.text === text) === n)
    .map(({ text, at }) => `At ${formatPosition(axis, at)}, for ${text}`)

  const cautions = (safe.length > 0 ? entries : []).flatMap(([at, point]) => {
    const [{ scenario }] = checksOf([point])
    const caution = model.verification?.(scenario).cautionFor?.(axis.input.keyIn?.(scenario, 0) ?? '')
    return caution ? `At ${formatPosition(axis, at)}: ${caution}` : []
  })

  // A lab's notes would speak of the start of a timeout's range as if the user had set that value.
  const prefersOwn = question.sides !== undefined && line.own.rejection === undefined
  const hasSafePoint = safe.length > 0 && entries.length > 0
  const described = hasSafePoint && !prefersOwn ? entries[0][1] : line.own
  const checks = checksOf([described])
  const ofLab: (readonly LabNote[])[] = []
  for (const check of checksWithOwnLoad(question, described)) {
    const [{ measured }] = yield [{ ...check.cases.trialOf(check.cases.first(1)[0]), withTrace: true }]
    const trace = measured?.trace
    if (trace) ofLab.push(model.notes?.(trace, check.scenario, 0) ?? [])
  }
  const hasNoJitter = checks.some(
    ({ scenario, cases }) => !cases.addsJitter && inputOf(scenario, 'jitter')?.get(scenario, 0) === 'off',
  )
  const { scenario } = question
  const ofOwnFaults = axis ? [] : plainChecksOf(question, line.own)
  const nearMisses: NearMiss[] = []
  for (const { cases, tallies, own, idleFaults } of ofOwnFaults)
    if (own && !idleFaults?.length && tallies.every(({ failed }) => failed === 0))
      nearMisses.push(...(yield* nearMissesOf(cases, tallies[0].worst, [own])))
  return [
    ...new Set([
      ...scenarioCaveatsOf(scenario),
      ...substitutionNotesOf(checks.map((check) => check.scenario.variants[0].kafka)),
      ...describeIgnoredRace(question, line.own),
      ...ofOwnFaults.flatMap(({ own = {} }) => otherFailuresIn(question, own)),
      ...nearMisses.map(({ text }) => text),
      ...ofOwn,
      ...ofEnds,
      ...cautions.slice(0, 1),
      ...ofLab.flatMap((notes) => textsOf(joinNotes([notes]))),
      ...(hasNoJitter
        ? [
            'Jitter is off, but Kafka varies its backoffs and setup timeouts by ±20%. Turn it on before you rely on this result.',
          ]
        : []),
    ]),
  ]
}

/** The checks of the scenario's own requirements. The situations of a timeout are meant to do harm, so they need no warning. */
function plainChecksOf({ requirements }: Question, point: SweepPoint): CaseCheck[] {
  return checksOf([{ checks: point.checks.filter((_, index) => !requirements[index].situation) }])
}

/** The lab's own delay can have a higher load than the user's system, so notes about its runs would mislead. */
function checksWithOwnLoad({ sides, ownSides, requirements }: Question, point: SweepPoint): CaseCheck[] {
  const declared = sides ?? ownSides
  const isOfLabsDelay = ({ id, situation }: Requirement): boolean =>
    situation !== undefined && declared?.faultsAre !== 'delay' && id === declared?.tradeOff.delay.measure
  const own = point.checks.filter((_, index) => index === FAILURE || !isOfLabsDelay(requirements[index]))
  return checksOf([{ checks: own }])
}

/** For `verify`. A sweep of both sides has the race among its findings. */
function describeIgnoredRace({ ownSides }: Question, { checks }: SweepPoint): string[] {
  const reading = ownSides && checks[FAILURE]?.[0].rareRaceOf(FAILURE)?.reading
  if (!reading) return []
  const wait = formatResultDuration(reading.value)
  const text = ownSides.tradeOff.words.rareRace?.(reading.atLeast ? `at least ${wait}` : wait)
  return text ? [text] : []
}

const otherFailuresIn = (question: Question, readings: Readings): string[] =>
  Object.entries(readings).flatMap(([id, reading]) =>
    reading?.severity === 'failure' && question.requirements.every((each) => each.id !== id)
      ? describeUnrequired(question.scenario, id, reading)
      : [],
  )
