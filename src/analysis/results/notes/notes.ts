// Collects the notes of a run. Outputs select from this list (note.ts), and add none of their own.
//
// A note is made for 1 variant, and equal ones are joined. If only Kafka 2.6 has "2 failed records are in the log.",
// the note starts with "Kafka 2.6: ". If both compared variants have it, it stands once, without a name.

import { groupBy } from '../../../base/core/groupBy.ts'
import { isEqual } from '../../../base/core/isEqual.ts'
import { formatCount, formatList } from '../../../base/core/text/grammar.ts'
import { reachesLimit } from '../../../base/runs/outcome.ts'
import { isOwnSystem, isUnchangedPreset, sourcePresetOf } from '../../../base/scenario/findPreset.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { findOwnComparison } from '../comparison/ownComparison.ts'
import { describeComparison } from '../comparison/proposal.ts'
import { describeNoResult } from '../headline/noResult.ts'
import { findUnprovenWinner } from '../headline/openComparison.ts'
import { listCompared, nameVariants } from '../headline/statements.ts'
import { formatVariantPrefix, variantNamesOf } from '../headline/variantNames.ts'
import { chooseMainMeasure } from '../mainMeasure.ts'
import { hasWorseRun, ownRunOf, withOwnRun } from '../outcomes/tableRuns.ts'
import type { Compared, ComparedVariant } from '../result.ts'
import type { Run } from '../run.ts'
import { formatStop } from '../text/instants.ts'
import { idempotenceNotesOf, scenarioCaveatsOf, scenarioDoubtsOf } from './assumptions.ts'
import { describeOtherSeed, noteDrawnRun } from './drawnRunNote.ts'
import { describeUnequalLengths } from './faultLengths.ts'
import { noteHarm } from './harmNote.ts'
import { joinNotes } from './joinNotes.ts'
import { asNotes, COMPARISON, DRAWN, HARM, isMethod, type LabNote, LOSS, type Note, type NoteAction } from './note.ts'
import { assumedFor, rejectedClientOf } from './rejectedClient.ts'
import { endsInStream, isEndless } from './runLength.ts'
import { runLengthNote } from './runLengthNote.ts'
import { findUnequalFault, noteUnequalFault } from './unequalFault.ts'
import { describeIdleFault, isUnchallenged, untestedIn } from './untested.ts'

/**
 * Returns all notes, in the order in which they are shown. Those that need trials are there only with an analysis. With
 * `hasVerdicts`, they stand beside Gain and Cost, and are about the user's own scenario, whatever is drawn.
 */
export function notesOf(run: Run, compared: Compared, { hasVerdicts = false } = {}): Note[] {
  if (hasVerdicts) return notesOf(withOwnRun(run), compared).filter(({ id }) => !TOLD_BY_TABLE.includes(id))
  const { scenario, analysis } = run
  const all = variantNamesOf(scenario).map((name, index) => ({ name, index }))
  const stated = nameVariants(scenario, compared)
  const ofLab = run.traces.map((trace, variant) => run.model.notes?.(trace, scenario, variant) ?? [])
  // The details of a run matter little if its client would not start.
  const isRejected = stated.every(({ index }) => rejectedClientOf(scenario, index))
  // What a lab notes about an unchanged preset is part of its explanation.
  const labLevel = isUnchangedPreset(scenario) ? 'fact' : 'warning'
  const doubts = scenarioDoubtsOf(scenario)
  const unequalFault = findUnequalFault(
    ownRunOf(run),
    stated.map(({ index }) => index),
  )?.fault
  const chance: Kind = { id: 'chance', level: 'method', needsTrials: true }
  return [
    ...outcomeNotesOf(run, compared),
    ...byVariant({ id: 'status', level: 'warning' }, all, (variant) => statusNotesIn(run, variant, unequalFault)),
    ...byVariant({ id: 'setting', level: 'warning' }, all, (variant) => settingNotesIn(scenario, variant)),
    ...shared(
      { id: 'scenario', level: 'warning' },
      all,
      scenarioCaveatsOf(scenario).filter((text) => !doubts.includes(text)),
    ),
    ...shared({ id: 'untested', level: 'warning' }, all, doubts),
    ...shared({ id: 'no fault', level: 'fact' }, all, [describeMissingFault(run, compared)]),
    ...byVariant({ id: 'lab', level: labLevel }, isRejected ? [] : stated, (variant) =>
      ofLab[variant].filter((note) => !isMethod(note)),
    ),
    ...byVariant({ id: 'near miss', level: 'warning', needsTrials: true }, all, (variant) =>
      asNotes(analysis?.answers[variant].nearMisses?.map(({ text }) => text) ?? []),
    ),
    ...shared({ id: 'headline', level: 'fact' }, stated, [describeUnequalLengths(scenario, compared)]),
    ...shared({ id: COMPARISON, level: 'fact' }, stated, describeComparison(run, compared)),
    ...shared(chance, stated, [
      describeOtherSeed(run),
      analysis?.tested?.race,
      analysis?.tested?.scope,
      analysis?.difference,
    ]),
    ...shared(lengthKindOf(run), all, [runLengthNote(run, compared)]),
    ...joinNotes(ofLab.map((notes) => notes.filter(isMethod))).map(
      ({ id = 'lab', text, runs }): Note => ({ id, level: 'method', variants: runs, text }),
    ),
  ]
}

/** The table of a comparison has all that a headline would leave out, and tests faults even if the user has none. */
const TOLD_BY_TABLE = [LOSS, HARM, DRAWN, 'headline', 'no fault', COMPARISON]

/** Returns the notes about what the headline leaves out, in the order of their importance. */
function outcomeNotesOf(run: Run, compared: Compared): Note[] {
  const variants = listCompared(compared)
  if (describeNoResult(run, nameVariants(run.scenario, compared)))
    return [noteUnequalFault(ownRunOf(run), variants)].filter((note) => note !== undefined)
  const isUnproven = findUnprovenWinner(run, chooseMainMeasure(run), variants) !== undefined
  const text = ['The run is too short to compare the variants in this outcome.']
  const unproven: Note | undefined = isUnproven ? { id: 'unproven', level: 'warning', variants, text } : undefined
  return [unproven, noteHarm(run, compared), noteDrawnRun(run, compared)].filter((note) => note !== undefined)
}

type Kind = Omit<Note, 'text' | 'variants'>

/** A run that is too short gets a warning, unless a longer one adds nothing. */
const lengthKindOf = (run: Run): Kind =>
  isEndless(run) || endsInStream(run)
    ? { id: 'length', level: 'method' }
    : { id: 'length', level: 'warning', action: run.longer && { kind: 'longer run' } }

/** Why a variant's client would not run, and what its run leaves untested. The fault with the index `unequalFault` has its own note. */
function statusNotesIn(run: Run, variant: number, unequalFault: number | undefined): LabNote[] {
  const { scenario, traces } = run
  const rejected = rejectedClientOf(scenario, variant)
  const { premise, faults: idle, isUnfinished } = untestedIn(run, variant)
  // If other runs have a problem, this one was only lucky. In a preset, a fault that does nothing is what it shows.
  const preset = sourcePresetOf(scenario)
  const isIntended =
    isUnchangedPreset(scenario) ||
    (preset?.expectsIdleFaults && isEqual(preset.scenario.world.faults, scenario.world.faults))
  const otherIdle = idle.filter(({ fault }) => fault !== unequalFault)
  const faults = otherIdle.filter(
    ({ dependsOnRun }) => !isIntended && !(dependsOnRun && (run.chosenCase || hasWorseRun(run, variant))),
  )
  const reasons = [...groupBy(faults, ({ because }) => because).values()]
  const notes = asNotes([
    rejected && `${rejected.reason} The run shows what would happen without that error.`,
    ...reasons.map(([first, ...others]) => {
      const text = describeIdleFault(scenario, first)
      return others.length > 0 ? `${text} The same goes for ${formatCount(others.length, 'more fault')}.` : text
    }),
    reachesLimit({ traces: [traces[variant]] }) &&
      `The run stops early, so it covers only the time until ${formatStop(traces[variant])}.${isUnfinished ? ' Its outcome is not known.' : ''}`,
  ])
  return premise ? [{ text: [premise.text], action: referTo(premise.lab) }, ...notes] : notes
}

const referTo = (lab: string | undefined): NoteAction | undefined => (lab ? { kind: 'lab', lab } : undefined)

/** What Kafka makes of a variant's settings. */
function settingNotesIn(scenario: Scenario, variant: number): LabNote[] {
  return asNotes([
    ...Object.entries(assumedFor(scenario, variant)).map(
      ([key, value]) =>
        `With this session timeout, the consumer starts only with a longer request timeout, such as ${key}=${value}.`,
    ),
    ...idempotenceNotesOf(scenario, variant),
  ])
}

/** Says that a system from New, or a comparison of the user's, has nothing to withstand yet. */
function describeMissingFault(run: Run, compared: Compared): string | undefined {
  if (!isUnchallenged(run)) return undefined
  if (findOwnComparison(run.scenario, compared))
    return 'Nothing fails yet. Add a fault to test the difference between the variants.'
  return isOwnSystem(run.scenario) ? 'Nothing fails yet. Add a fault to see what it does.' : undefined
}

const shared = (kind: Kind, variants: readonly ComparedVariant[], texts: readonly (string | undefined)[]): Note[] =>
  byVariant(kind, variants, () => asNotes(texts))

/** Each note once. One that is not about all of `variants` starts with the names of its own. */
function byVariant(
  kind: Kind,
  variants: readonly ComparedVariant[],
  notesIn: (variant: number) => readonly LabNote[],
): Note[] {
  return joinNotes(variants.map(({ index }) => notesIn(index))).map(({ text, action = kind.action, runs }) => {
    const own = runs.map((n) => variants[n])
    const label =
      own.length < variants.length ? [formatVariantPrefix({ name: formatList(own.map(({ name }) => name)) })] : []
    return { ...kind, variants: own.map(({ index }) => index), text: [...label, ...text], action }
  })
}
