// Writes the head of a variant, which is the line above its lanes in the page and in exported images. A head has the
// variant's name, its release, and a few figures. A figure is a measure in a few words: `record failed after 60 s`.
//
// During playback, the figures count up with the cursor (`25 s so far`), and a problem appears only once it has begun.

import { formatNumber } from '../../../base/core/text/number.ts'
import { toPlainText } from '../../../base/core/text/richText.ts'
import { LIBRDKAFKA_NAME, usesLibrdkafka } from '../../../base/kafka/clients.ts'
import { releaseName } from '../../../base/kafka/releases.ts'
import { componentOf, labOf } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { chooseMainMeasure } from '../mainMeasure.ts'
import { columnNameOf } from '../measures.ts'
import type { Run } from '../run.ts'
import { cellOf, tableOf } from '../table.ts'
import { isStepBased } from '../text/instantText.ts'
import { extentOf } from '../waits/extent.ts'
import { describeMeasureAt } from './counters.ts'
import { changePrefix } from './earlierFigure.ts'
import { describeAvoidedCount, describeNoFailure, type OutcomeText, otherOutcomesOf } from './otherOutcomes.ts'
import { asHeading, variantNamesOf } from './variantNames.ts'

export type HeadFigure = OutcomeText & {
  /** It is the measure that the variants are compared on. */
  readonly isMain?: true
  /** What stands before an amount that the user's edits have changed: `31 s → `. */
  readonly earlier?: string
}

export type HeadContent = {
  readonly name: string
  /** The release, unless the name has it. */
  readonly release: string
  readonly figures: readonly HeadFigure[]
  /** That nothing fails. In a lab without timers, what decides the result. */
  readonly remark: string
}

export type HeadOptions = {
  /** A lane below the head draws the result, so the head leaves it out. */
  readonly hasResultLane?: boolean | undefined
  /** The table of a comparison is on the same screen, so the head leaves its counts to that. */
  readonly hasTable?: boolean | undefined
  /** The cursor's time in ms, if the figures are those that the run has reached by then. */
  readonly at?: number | undefined
  /** The baseline run, which is the one before the user's edits. */
  readonly was?: Run | undefined
}

/** Returns all texts of a variant's head. */
export function headContentOf(run: Run, variant: number, options: HeadOptions): HeadContent {
  const { name, release } = headTitleOf(run, variant)
  const scope = options.at === undefined ? listScopeFigures(run, variant) : []
  const figures = [...headFiguresOf(run, variant, options), ...scope]
  const remark = options.at === undefined ? writeRemark(run, variant, options) : ''
  return { name, release, figures, remark }
}

/** "Writes never resume" would seem to be about the whole topic. So a figure says if the wait spares some partitions. */
function listScopeFigures(run: Run, variant: number): HeadFigure[] {
  const id = chooseMainMeasure(run)
  const { scope, atLeast } = run.readings[variant][id] ?? {}
  if (!scope || scope.holdsUpOthers) return []
  // The partitions with a shorter wait have recovered from one that goes on in the others.
  const affected = atLeast ? scope.longest : scope.longest + scope.shorter
  if (affected === scope.total) return []
  const share = `${formatNumber(affected)} of ${formatNumber(scope.total)}`
  return [{ id, words: ['', share, ' partitions affected'], isFailure: false }]
}

/** Returns the name of a variant, and as much of its release as the name does not already say. */
export function headTitleOf(run: Run, variant: number): Omit<HeadContent, 'figures' | 'remark'> {
  const name = asHeading(variantNamesOf(run.scenario)[variant])
  const release = shownReleaseOf(run.scenario, variant)
  const isLibrdkafka = release === LIBRDKAFKA_NAME
  // Of `librdkafka 2.16` or `Kafka 3.9`, this is the number.
  const version = isLibrdkafka ? release.split(' ')[1] : run.scenario.variants[variant].kafka
  if (name.includes(version) || name.includes(release)) return { name, release: '' }
  if (isLibrdkafka && name === 'librdkafka') return { name, release: version }
  return { name, release }
}

/** Returns the name of a variant's release. A lab without a cluster simulates only its client, which can be librdkafka. */
function shownReleaseOf({ variants, world }: Scenario, variant: number): string {
  const isOnlyLibrdkafka = usesLibrdkafka(variants[variant], 'producer') && componentOf(world.workload) !== 'cluster'
  return isOnlyLibrdkafka ? LIBRDKAFKA_NAME : releaseName(variants[variant].kafka)
}

/** Returns the figure of the main measure, and then those of the variant's other problems. */
export function headFiguresOf(run: Run, variant: number, options: HeadOptions): HeadFigure[] {
  const { hasResultLane, hasTable, at, was: baselineRun } = options
  // A result's lane already draws the main measure, so the head then has only the other problems.
  const otherProblems = otherOutcomesOf(run, variant)
  if (hasResultLane) return otherProblems.filter((problem) => !hasTable || !isLeftToTable(run, variant, problem))

  const mainFigure: HeadFigure = { ...writeHeadFigure(run, variant, chooseMainMeasure(run), at), isMain: true }
  if (at === undefined) {
    const earlier = changePrefix(baselineRun, run, variant, mainFigure.id)
    return [{ ...mainFigure, earlier }, ...otherProblems]
  }
  // The extent of a result is the time of its wait or of its counted events. A result without one shows only at the
  // end.
  const begunProblems = otherProblems.filter(({ id }) => {
    const startAt = extentOf(run, variant, id)?.from ?? run.until
    return startAt <= at
  })
  return [mainFigure, ...begunProblems.map(({ id }) => writeHeadFigure(run, variant, id, at))]
}

/** Returns whether a problem is a count that the table of a comparison has. Work that fails or is lost stays in the head. */
function isLeftToTable({ scenario, readings }: Run, variant: number, { id, isFailure }: OutcomeText): boolean {
  if (isFailure || readings[variant][id]?.severity === 'failure') return false
  return labOf(scenario).measures[id].unit === 'count'
}

/** Returns the name of a measure and its value at an instant, or else its final value. */
function writeHeadFigure(run: Run, variant: number, measureId: string, at: number | undefined): HeadFigure {
  const cellAtCursor = at === undefined ? undefined : describeMeasureAt(run, variant, measureId, at)
  const { value, tone } = cellAtCursor ?? cellOf(run, variant, measureId)
  const measureName = columnNameOf(run, measureId)
  return { id: measureId, words: [`${measureName} `, value, ''], isFailure: tone === 'bad' }
}

/** Returns the words at the end of a head (see `HeadContent.remark`). They can be empty. */
function writeRemark(run: Run, variant: number, { hasResultLane, hasTable }: HeadOptions): string {
  // The other heads of a comparison have no counts that this one could deny.
  if (hasResultLane && hasTable) return describeNoFailure(run, variant)
  if (hasResultLane) return describeNoFailure(run, variant) || describeAvoidedCount(run, variant)

  // A lab that counts steps instead of time has no timers that would show the cause. So its head names the first cause
  // from the table of results.
  if (!isStepBased(run.scenario)) return ''
  const { decidedBy, causeSentences } = tableOf(run).rows[variant]
  const [firstCause] = decidedBy
  if (!firstCause) return toPlainText(causeSentences[0] ?? [])
  const measureName = columnNameOf(run, chooseMainMeasure(run))
  const isAboutOtherProblem = firstCause.problem && firstCause.problem !== measureName
  const label = isAboutOtherProblem ? firstCause.problem : 'Decided by'
  return `${label}: ${toPlainText(firstCause.cause)}`
}
