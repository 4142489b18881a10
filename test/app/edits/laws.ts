// What holds for the page after any edit. Each function returns a sentence for each way in which a screen breaks its law.

import { headlineOf, leadOf } from '../../../src/analysis/answer/lead.ts'
import { isFailure } from '../../../src/analysis/results/compare.ts'
import { findOwnComparison } from '../../../src/analysis/results/comparison/ownComparison.ts'
import { chooseExplainedMeasure } from '../../../src/analysis/results/explanations/lines.ts'
import { writtenExplanationOf } from '../../../src/analysis/results/explanations/written.ts'
import { describeNoResult } from '../../../src/analysis/results/headline/noResult.ts'
import { otherOutcomesOf } from '../../../src/analysis/results/headline/otherOutcomes.ts'
import { nameVariants } from '../../../src/analysis/results/headline/statements.ts'
import { chooseMainMeasure } from '../../../src/analysis/results/mainMeasure.ts'
import { isBad } from '../../../src/analysis/results/measures.ts'
import { HARM, LOSS } from '../../../src/analysis/results/notes/note.ts'
import { isLostWork } from '../../../src/analysis/results/outcomes/leadOutcome.ts'
import { changesDifferences } from '../../../src/analysis/results/picture/comparisonQuestion.ts'
import { waitsIn } from '../../../src/analysis/results/run.ts'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { partsOf } from '../../../src/analysis/results/waits/wait.ts'
import { isEqual } from '../../../src/base/core/isEqual.ts'
import { joinRanges, totalLengthOf } from '../../../src/base/core/range.ts'
import { termOf } from '../../../src/base/core/timers.ts'
import { fieldOf } from '../../../src/base/core/trace/trace.ts'
import { isUnchangedPreset } from '../../../src/base/scenario/findPreset.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { labOf } from '../../../src/base/scenario/labs.ts'
import { parse } from '../../../src/base/scenario/parse/parse.ts'
import { variantAlone, worldOf } from '../../../src/base/scenario/variantWorld.ts'
import { hiddenDifferences, untrueTitle } from './nameLaws.ts'
import type { Screen } from './screen.ts'

/** `before` is the screen before the edit. */
export const brokenLawsOf = (before: Screen, after: Screen): string[] => [
  ...measureChanges(before, after),
  ...misleadingHeadline(after),
  ...missingLanes(after),
  ...settingsWithoutEffect(after),
  ...explainsTooLittle(after),
  ...endsOfLastingStates(after),
  ...stepsOutOfOrder(after),
  ...brokenTexts(after),
  ...untrueTitle(after),
  ...hiddenDifferences(after),
]

const drawnVariantsOf = ({ compared }: Screen): number[] => compared.filter((variant) => variant !== undefined)

/** Returns 2 if a drawn variant loses work in this measure, 1 if it has another failure in it, and else 0. */
function rankHarm(screen: Screen, id: string): number {
  const { readings, scenario } = screen.run
  if (!drawnVariantsOf(screen).some((variant) => isFailure(readings[variant][id]))) return 0
  return isLostWork(scenario, id) ? 2 : 1
}

/** The measure changes only if the edit brings a harm of a more serious class, or takes such a harm away again. */
function measureChanges(before: Screen, after: Screen): string[] {
  const { measure } = before.run.question
  const isHealthy = ({ readings }): boolean => readings.every((each) => !Object.values(each).some(isBad))
  const startedHealthy = isHealthy(after.was ?? before.run)
  const hasMeasure = drawnVariantsOf(after).every((variant) => after.run.readings[variant][measure])
  if (startedHealthy || !hasMeasure) return []
  // A new difference between the user's own variants gets a measure that shows it (comparison.test.ts).
  const { scenario } = after.run
  if (findOwnComparison(scenario, after.compared) && changesDifferences(before.run.scenario, scenario)) return []
  const shown = [after.run.question.measure, chooseMainMeasure(after.run)]
  const outranks = (screen: Screen, id: string): boolean => rankHarm(screen, id) > rankHarm(screen, measure)
  const isNewHarm = (id: string): boolean => outranks(after, id) && !outranks(before, id)
  const isHarmGone = after.run.readings.every((readings) => !isBad(readings[measure]))
  const isOwnAgain = (id: string): boolean => isHarmGone && id === after.was?.question.measure
  return shown
    .filter((id) => id !== measure && !isNewHarm(id) && !isOwnAgain(id))
    .map((id) => `The measure changes from ${measure} to ${id}.`)
}

/** The headline is about the measure that is drawn. An all-clear in it is neither green nor alone next to another problem. */
function misleadingHeadline(screen: Screen): string[] {
  const { run, compared, headline } = screen
  if (isUnchangedPreset(run.scenario) || describeNoResult(run, nameVariants(run.scenario, compared))) return []
  const { measure } = run.question
  const drawn = drawnVariantsOf(screen).map((variant) => run.readings[variant])
  if (!drawn.some((readings) => readings[measure])) return []
  const lead = leadOf(run, compared)
  if (lead.measure !== measure) return [`The headline is not about ${measure}: ${headline}`]
  const { measures } = labOf(run.scenario)
  const isAllClear = drawn.every((readings) => !isBad(readings[measure]))
  const isBroken = (readings): boolean =>
    Object.keys(readings).some((id) => isBad(readings[id]) && !measures[id].isHarmless && !readings[id].isHealthy)
  if (!isAllClear || !drawn.some(isBroken)) return []
  const statesHarm = drawnVariantsOf(screen)
    .filter((variant) => isBroken(run.readings[variant]))
    .every(
      (variant) =>
        otherOutcomesOf(run, variant).length > 0 ||
        screen.notes.some(({ id, variants }) => [HARM, LOSS].includes(id) && variants.includes(variant)),
    )
  const tones = headlineOf(run, compared).sentence.flatMap((piece) => piece.tone ?? [])
  const isGreen =
    tones.includes('good') &&
    !tones.includes('bad') &&
    lead.results.some(({ variant, tone }) => tone === 'good' && isBroken(run.readings[variant]))
  if (!statesHarm) return [`An all-clear hides a problem: ${headline}`]
  return isGreen ? [`An all-clear is green beside a problem: ${headline}`] : []
}

/** A timer counts as named if the line lists it, or if the text has its name or its key. */
function missingLanes(screen: Screen): string[] {
  const { run, explanations, groups } = screen
  return explanations.flatMap(({ text, timers = [], variant }) => {
    const index = variant?.index ?? screen.compared[0]
    const declared = run.model.timers?.(run.scenario, index) ?? []
    const hasLane = (id): boolean => groups[index].lanes.some((lane) => lane.id === `timer ${id}`)
    const namesOf = (timer): string[] => [termOf(timer), timer.input].filter((name) => /[ ._]/.test(name ?? ''))
    const drawnNames = declared.filter(({ id }) => hasLane(id)).flatMap(namesOf)
    // "Broker session timeout" contains "session timeout", which is another timer.
    const rest = drawnNames
      .toSorted((a, b) => b.length - a.length)
      .reduce((left, name) => left.replaceAll(name.toLowerCase(), '…'), text.toLowerCase())
    const inText = declared.filter((timer) => namesOf(timer).some((name) => rest.includes(name.toLowerCase())))
    const named = new Set([...timers, ...inText.map(({ id }) => id)])
    return [...named].filter((id) => !hasLane(id)).map((id) => `The timer ${id} has no lane: ${text}`)
  })
}

/** Each sentence is tried once for an example and a setting, whatever its numbers are. */
const triedSentences = new Set<string>()

function settingsWithoutEffect(screen: Screen): string[] {
  const { run } = screen
  const measure = chooseMainMeasure(run)
  return drawnVariantsOf(screen).flatMap((variant) => {
    const { endedBy, text } = writtenExplanationOf(run, variant, measure) ?? {}
    if (!endedBy) return []
    const key = [run.scenario.title, endedBy, text.replace(/\d+/g, '')].join()
    if (triedSentences.has(key)) return []
    triedSentences.add(key)
    return changesWait(run, variant, measure, endedBy) ? [] : [`Another ${endedBy} does not change the wait: ${text}`]
  })
}

function changesWait(run, variant: number, measure: string, id: string): boolean {
  const alone = { ...variantAlone(run.scenario, variant), until: run.until }
  const input = inputOf(alone, id)
  const value = input?.get(alone, 0)
  if (typeof value !== 'number') return false
  return [Math.floor(value / 2), Math.max(2 * value, 1)].some((other) => {
    const parsed = parse(input.set(alone, [0], other))
    if (!('scenario' in parsed)) return false
    const [readings] = runScenario(parsed.scenario, { extend: false }).readings
    return readings[measure]?.value !== run.readings[variant][measure]?.value
  })
}

/** The episodes behind an explanation are at least half of the result, as its reading and the picture's wait have it. */
function explainsTooLittle(screen: Screen): string[] {
  const { run } = screen
  return drawnVariantsOf(screen).flatMap((index) => {
    const measure = chooseExplainedMeasure(run, index)
    const { portions = [], text } = writtenExplanationOf(run, index, measure) ?? {}
    const episodes = portions.flatMap((portion) => portion.episodes).sort((a, b) => a.from - b.from)
    if (episodes.length === 0 || episodes.some(({ isEndless }) => isEndless)) return []
    const isCount = episodes[0].count !== undefined
    const covered = isCount ? episodes.reduce((sum, { count }) => sum + count, 0) : totalLengthOf(joinRanges(episodes))
    const whole = isCount ? run.readings[index][measure].value : totalLengthOf(partsOf(waitsIn(run, index), measure))
    return 2 * covered >= whole ? [] : [`Only ${covered} of ${whole} (${measure}) are explained: ${text}`]
  })
}

/** Why tells the end of a fault only if no fault of the same kind goes on at the same place. */
function endsOfLastingStates({ run, why }: Screen): string[] {
  return why.stories.flatMap(({ variant, steps }) => {
    const { faults } = worldOf(run.scenario, variant)
    const placeOf = ({ at: _at, until: _until, ...place }) => place
    const untrue = steps.filter(({ role, event, at }) => {
      const fault = role === 'repair' && faults[fieldOf(run.traces[variant], event, 'fault')]
      if (!fault || fault.until !== at) return false
      return faults.some(
        (other) => other.at < at && at < (other.until ?? Infinity) && isEqual(placeOf(other), placeOf(fault)),
      )
    })
    return untrue.map(({ text }) => `Why ends a state that lasts: ${text}`)
  })
}

function stepsOutOfOrder({ why }: Screen): string[] {
  return why.stories.flatMap(({ steps }) => {
    const told = [...why.beginning, ...steps]
    const early = told.filter(({ at }, n) => n > 0 && at < told[n - 1].at)
    return early.map(({ text }) => `Why goes back in time: ${text}`)
  })
}

function brokenTexts({ title, headline, explanations, why }: Screen): string[] {
  const sentences = explanations.map(({ text }) => text)
  const steps = [...why.beginning, ...why.stories.flatMap((story) => story.steps)].map(({ text }) => text)
  const broken = [title, headline, ...sentences, ...steps].filter((text) =>
    /undefined|NaN|Infinity|\[object/.test(text),
  )
  const problems = broken.map((text) => `A value is missing: ${text}`)
  if (!sentences.every((text) => /\S\.$/.test(text))) problems.push(`An explanation is no sentence: ${sentences}`)
  // A note in the headline can quote a fault.
  if (/(?<!the fault )“/.test(headline)) problems.push(`A variant has a quoted name: ${headline}`)
  return problems
}
