// Writes the notes about a harm that only some runs have, so that a lucky run does not give the answer:
//
//   In 1 of 50 runs, the producer fails to send 606 records with the proposal.

import { labOf } from '../../../base/scenario/labs.ts'
import { thresholds } from '../compare.ts'
import type { NamedVariant } from '../headline/variantPhrase.ts'
import { isBad } from '../measures.ts'
import { compareAmounts, findMiddle, isHarm } from '../outcomes/amount.ts'
import type { Distribution, MeasuredRun } from '../outcomes/distribution.ts'
import { distributionOf, formatShare } from '../outcomes/distribution.ts'
import { isSeriousHarm } from '../outcomes/judge.ts'
import { tableRunsIn } from '../outcomes/tableRuns.ts'
import { withTargets } from '../outcomes/targets.ts'
import type { Run } from '../run.ts'
import type { Note } from './note.ts'
import type { NoteSubject } from './noteSubject.ts'
import { levelIn, offerRun, soundsHarmless, stateInVariant } from './noteSubject.ts'

/** Returns a note for the most serious harm of each variant that only some runs have, and that no sentence has stated. */
export function listOccasionalHarms(subject: NoteSubject, notedIds: readonly string[]): Note[] {
  const { run, variants, statement } = subject
  if (!run.analysis) return []
  const ids = new Set([...labOf(run.scenario).outcomes.map(({ id }) => id), statement.id])

  function findWorstHarm(variant: NamedVariant): UnstatedHarm | undefined {
    const isNoted = (id: string): boolean => notedIds.includes(id) && isBad(run.readings[variant.index][id])
    const unnotedIds = [...ids].filter((id) => !isNoted(id))
    const harms = unnotedIds.map((id) => findUnstatedHarm(subject, id, variant)).filter((harm) => harm !== undefined)
    return harms.find(({ isSerious }) => isSerious) ?? harms.at(0)
  }
  const harms = variants.map(findWorstHarm).filter((harm) => harm !== undefined)
  harms.sort((a, b) => Number(b.isSerious) - Number(a.isSerious) || b.runs.length - a.runs.length)
  // A note about only one variant would seem to clear the other.
  const isShared = harms.length === 2 && harms[0].id === harms[1].id
  return isShared
    ? [noteOccasionalHarm(subject, harms[0], harms[1])]
    : harms.map((harm) => noteOccasionalHarm(subject, harm))
}

type UnstatedHarm = {
  readonly id: string
  readonly variant: NamedVariant
  readonly distribution: Distribution
  /** The runs that have it. */
  readonly runs: readonly MeasuredRun[]
  /** Work is lost, or does not end. */
  readonly isSerious: boolean
}

function findUnstatedHarm(subject: NoteSubject, id: string, namedVariant: NamedVariant): UnstatedHarm | undefined {
  const variant = namedVariant.index
  const { run, statement, isOwn } = subject
  const measure = labOf(run.scenario).measures[id]
  const distribution = distributionOf(run, id, variant)
  if (!distribution || measure.isHarmless) return undefined

  // The reader knows the stated run. In their own scenario, they also know the typical one from the table.
  const isInHeadline = id === statement.id || id === statement.secondId
  const known = isOwn && !isInHeadline ? distribution.typical.reading : statement.stated.readings[variant][id]
  // If that wait is still going on when its run ends, nobody knows whether it would fail too.
  if (known?.isCutOff || known?.atLeast) return undefined

  if (isSeriousHarm(measure, known)) return undefined
  const failingRuns = distribution.harmed.filter(({ reading }) => isSeriousHarm(measure, reading))
  if (failingRuns.length > 0) return { id, variant: namedVariant, distribution, runs: failingRuns, isSerious: true }

  if (isOwn && exceedsHeadline(subject, variant, id, distribution.unlucky)) {
    return { id, variant: namedVariant, distribution, runs: distribution.unlucky, isSerious: false }
  }
  if (!soundsHarmless(subject, variant) || isHarm(measure, known)) return undefined
  // A wait that is only a little longer can already count as a problem. That needs no note.
  const isFarWorse = ({ reading }: MeasuredRun): boolean =>
    compareAmounts(measure, known, reading, thresholds.otherCase) === 'worse'
  const runs = distribution.unlucky.length > 0 ? distribution.unlucky : distribution.harmed
  return runs.some(isFarWorse) ? { id, variant: namedVariant, distribution, runs, isSerious: false } : undefined
}

/** Returns whether a minority of runs waits much longer than the headline says, in its own measure or in another. */
function exceedsHeadline(
  { run, statement }: NoteSubject,
  variant: number,
  id: string,
  runs: readonly MeasuredRun[],
): boolean {
  const { measures } = labOf(run.scenario)
  const areWaits = measures[id].unit === 'ms' && measures[statement.id].unit === 'ms'
  if (!areWaits || runs.length === 0 || runs.length > tableRunsIn(run, variant).length / 2) return false
  const stated = statement.stated.readings[variant][statement.id]
  return compareAmounts(measures[id], stated, findMiddle(runs).reading, thresholds.otherCase) === 'worse'
}

/** Returns the sentence that keeps a variant from being blamed for a rare harm that the other one can have too. */
function describeRareHarm(
  { analysis }: Run,
  id: string,
  variant: number,
  variants: readonly NamedVariant[],
  isInBothCells: boolean,
): string | undefined {
  const harm = analysis?.tableRuns.rareHarms.find((each) => each.id === id && each.variant === variant)
  if (!harm) return undefined
  const isShared = variants.length > 1 && variants.every(({ index }) => harm.sharedBy.includes(index))
  if (harm.race) return isShared ? `That is ${harm.race}. Both variants have that race.` : `That is ${harm.race}.`
  return isShared && !isInBothCells ? 'Further runs show that both variants have this problem.' : undefined
}

/** `sameHarm` is that of the other variant, if it has this problem too. */
function noteOccasionalHarm({ run, variants }: NoteSubject, harm: UnstatedHarm, sameHarm?: UnstatedHarm): Note {
  const { id, variant, distribution, runs } = harm
  // A typical loss of 2 records would hide that other runs lose 12,000. The example is then the worst run.
  const [typical, worst] = [findMiddle(runs), runs[runs.length - 1]]
  const isSkewed = worst.reading?.noun !== undefined && worst.value > thresholds.otherCause.factor * typical.value
  const example = isSkewed ? worst : typical
  const reading = example.reading && { ...example.reading, isUpperBound: isSkewed }
  const clause = stateInVariant(withTargets(run, id, [variant.index], [{ reading }]), id, variant, variants)

  const order = run.analysis?.tableRuns.hasRandomOrder ? ' with Kafka’s random order' : ''
  const sentences = [`In ${formatShare(runs, distribution)}${order}, ${clause}.`]
  if (sameHarm)
    sentences.push(
      `The same problem occurs in ${formatShare(sameHarm.runs, sameHarm.distribution)} ${sameHarm.variant.phrase}.`,
    )
  const cause = describeRareHarm(run, id, variant.index, variants, sameHarm !== undefined)
  if (cause) sentences.push(cause)
  return {
    id: 'odds',
    level: levelIn(run),
    variants: sameHarm ? variants.map(({ index }) => index) : [variant.index],
    text: [sentences.join(' ')],
    needsTrials: true,
    action: offerRun(run, id, variant.index, example.run, false),
  }
}
