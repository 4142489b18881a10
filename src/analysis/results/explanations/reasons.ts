// Asks a lab's table why a variant has its result. The line below the headline, Why, and the search for a cause all start here.

import { occurs } from '../../../base/core/measure.ts'
import { memoize } from '../../../base/core/memoize.ts'
import type { LabModel } from '../labModel.ts'
import { findMakeup, type Portion } from './makeup.ts'
import type { DrawnRun, WrittenExplanation } from './table.ts'

/** An explanation with the portions of the result that it describes. It has none if the result has no episodes. */
export type ResultExplanation = WrittenExplanation & { readonly portions: readonly Portion[] }

/** An explanation whose suspects are spelled out. */
export type SuspectedReason = WrittenExplanation & { readonly suspects: readonly string[] }

/** An explanation describes at least this share of its result. */
const MIN_COVERED_SHARE = 0.5
/** A further portion with this share gets a sentence, even if the first one covers enough. */
const MENTIONED_SHARE = 1 / 3
/** The line below the headline has no room for more. */
const MAX_MENTIONS = 2

/** The makeups of one variant's run, by measure. */
const getMakeups = memoize((_: DrawnRun['readings']) => new Map<string, readonly Portion[]>())

/** Returns the portions of a result, the main one first. */
export function makeupOf({ explanations }: LabModel, drawn: DrawnRun): readonly Portion[] {
  const known = getMakeups(drawn.readings)
  const { portions } = explanations.byMeasure[drawn.measure] ?? {}
  const makeup = known.get(drawn.measure) ?? findMakeup(portions?.episodesOf(explanations.factsOf(drawn)) ?? [])
  known.set(drawn.measure, makeup)
  return makeup
}

/** Returns the explanation of a result. Returns undefined if the table's sentences describe less than half of it. */
export function explainResult(model: LabModel, drawn: DrawnRun): ResultExplanation | undefined {
  const entries = model.explanations.byMeasure[drawn.measure]
  if (!entries) return undefined
  const facts = model.explanations.factsOf(drawn)
  const [first, ...others] = makeupOf(model, drawn)
  if (!first) {
    const whole = occurs(drawn.readings[drawn.measure]) ? entries.present?.(facts) : entries.absent(facts)
    return whole && { ...whole, portions: [] }
  }
  const main = entries.portions?.explain(facts, first)
  if (!main) return undefined

  const portions = [first, ...others.filter((portion) => covers(main, portion))]
  const sentences = [main]
  for (const portion of others) {
    if (portions.includes(portion) || sentences.length > MAX_MENTIONS) continue
    const isNeeded = coveredShareOf(portions) < MIN_COVERED_SHARE
    const mention = isNeeded || isWorthMentioning(portion) ? entries.portions?.mention(facts, portion) : undefined
    if (!mention) continue
    portions.push(portion)
    sentences.push(mention)
  }
  if (coveredShareOf(portions) < MIN_COVERED_SHARE) return undefined
  const text = sentences.map((sentence) => sentence.text).join(' ')
  const timers = [...new Set(sentences.flatMap((sentence) => sentence.timers ?? []))]
  return { ...withSuspects(model, drawn, main), text, timers, portions }
}

const covers = ({ alsoCovers = [] }: WrittenExplanation, { main }: Portion): boolean =>
  alsoCovers === 'all' || alsoCovers.includes(main.mechanism)

const coveredShareOf = (portions: readonly Portion[]): number => portions.reduce((sum, { share }) => sum + share, 0)

function isWorthMentioning({ main, share }: Portion): boolean {
  if (main.isFalseAlarm || main.followsFault) return true
  return !main.isOrdinary && share >= MENTIONED_SHARE
}

/** Returns all that can take part in a result, for trials to test: its explanation, each portion, and the lab's side reasons. */
export function listReasons(model: LabModel, drawn: DrawnRun): SuspectedReason[] {
  const table = model.explanations
  const facts = table.factsOf(drawn)
  const problems = makeupOf(model, drawn).filter(({ main }) => !main.isOrdinary)
  const ofPortions = problems.map((portion) => table.byMeasure[drawn.measure]?.portions?.explain(facts, portion))
  return [explainResult(model, drawn), ...ofPortions, ...table.listSideReasons(facts)]
    .filter((explanation) => explanation !== undefined)
    .map((explanation) => withSuspects(model, drawn, explanation))
}

function withSuspects(model: LabModel, { scenario }: DrawnRun, explanation: WrittenExplanation): SuspectedReason {
  if (explanation.suspects) return { ...explanation, suspects: explanation.suspects }
  const declared = model.timers?.(scenario, 0) ?? []
  const inputs = (explanation.timers ?? []).map((id) => declared.find((timer) => timer.id === id)?.input)
  return { ...explanation, suspects: inputs.filter((input) => input !== undefined) }
}
