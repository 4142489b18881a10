// What stands next to the answer's table: caveats that change its meaning.

import { groupBy } from '../../base/core/groupBy.ts'
import { capitalize, formatCount, formatList } from '../../base/core/text/grammar.ts'
import type { RichText } from '../../base/core/text/richText.ts'
import { toPlainText } from '../../base/core/text/richText.ts'
import { reachesLimit } from '../../base/runs/outcome.ts'
import { isUnchangedPreset } from '../../base/scenario/findPreset.ts'
import { scenarioCaveatsOf } from './assumptions.ts'
import { headlineVariantsOf } from './headline.ts'
import { oddsOf } from './headlineNotes.ts'
import { formatStop } from './instants.ts'
import { assumedFor, rejectedClientOf } from './rejectedClient.ts'
import type { Compared } from './result.ts'
import type { Run } from './run.ts'
import { endsInStream, isEndless } from './runLength.ts'
import { runLengthNote } from './runLengthNote.ts'
import { describeIdleFault, untestedIn } from './untested.ts'
import { variantNamesOf } from './variantNames.ts'

/** All but `lengthWarningOf`, next to which the page has a button. */
export const caveatsOf = (run: Run, compared: Compared): readonly RichText[] => [
  ...[oddsOf(run, compared)].filter((text) => text !== undefined),
  ...caveatsOfShownRun(run, compared),
]

export const caveatsOfShownRun = (run: Run, compared: Compared): readonly RichText[] => [
  ...statusCaveatsOf(run).map((text) => [text]),
  ...scenarioCaveatsOf(run.scenario).map((text) => [text]),
  ...labRemarksOf(run, compared),
  ...byVariant(run, (variant) => run.analysis?.answers[variant].nearMisses?.map(({ text }) => text) ?? []).map(
    (text) => [text],
  ),
]

/** The details of a run matter little if its client would not start. */
export function labRemarksOf(run: Run, compared: Compared): readonly RichText[] {
  const variants = headlineVariantsOf(run, compared)
  const isRejected = variants.every(({ index }) => rejectedClientOf(run.scenario, index))
  return (!isRejected && run.model.remarks?.(run, variants).map(({ text }) => text)) || []
}

/** As plain sentences, for an output without buttons. */
export const allCaveatsOf = (run: Run, compared: Compared): string[] =>
  [...caveatsOf(run, compared).map(toPlainText), lengthWarningOf(run, compared) ?? []].flat()

const MAX_IDLE_FAULTS = 3

/** Why a variant's client would not run, and what its run leaves untested. */
function statusCaveatsIn(run: Run, variant: number): string[] {
  const { scenario, traces } = run
  const rejected = rejectedClientOf(scenario, variant)
  const { premise, faults: idle, isUnfinished } = untestedIn(run, variant)
  // If other runs have a problem, this one was only lucky. In a preset, a fault that does nothing is what it shows.
  const isIntended = isUnchangedPreset(scenario)
  const faults = idle.filter(
    ({ dependsOnRun }) => !isIntended && !(dependsOnRun && run.analysis?.answers[variant].sometimes),
  )
  const more = faults.length - MAX_IDLE_FAULTS
  return [
    premise?.text,
    rejected && `${rejected.reason} The run shows what would happen without that error.`,
    ...Object.entries(assumedFor(scenario, variant)).map(
      ([key, value]) =>
        `With this session, the consumer starts only with a longer request timeout, such as ${key}=${value}.`,
    ),
    ...faults.slice(0, MAX_IDLE_FAULTS).map((each) => describeIdleFault(scenario, each)),
    more > 0 && `The same goes for ${formatCount(more, 'more fault')}.`,
    reachesLimit({ traces: [traces[variant]] }) &&
      `The run stops early, so it covers only the time until ${formatStop(traces[variant])}.${isUnfinished ? ' Its outcome is not known.' : ''}`,
  ].flatMap((text) => text || [])
}

const statusCaveatsOf = (run: Run): string[] => byVariant(run, (variant) => statusCaveatsIn(run, variant))

/** Each sentence once. One that is not about all variants starts with their names. */
function byVariant({ scenario }: Run, textsOf: (variant: number) => readonly string[]): string[] {
  const names = variantNamesOf(scenario)
  const all = names.flatMap((name, variant) => textsOf(variant).map((text) => ({ name, text })))
  return [...groupBy(all, ({ text }) => text)].map(([text, own]) =>
    own.length === names.length ? text : `${capitalize(formatList(own.map(({ name }) => name)))}: ${text}`,
  )
}

/** The warning that the run is too short, if it is. */
export const lengthWarningOf = (run: Run, compared: Compared): string | undefined =>
  isEndless(run) || endsInStream(run) ? undefined : runLengthNote(run, compared)

/** The lab that simulates what a caveat says is left out. Usually undefined. */
export const referralOf = (run: Run, compared: Compared): string | undefined =>
  run.traces.map((_, variant) => untestedIn(run, variant).premise?.lab).find(Boolean) ??
  run.model.referral?.(run, headlineVariantsOf(run, compared))
