// The texts of a variant's head, for the page and its images.

import { toPlainText } from '../../../base/core/text/richText.ts'
import { LIBRDKAFKA_NAME, usesLibrdkafka } from '../../../base/kafka/clients.ts'
import { releaseName } from '../../../base/kafka/releases.ts'
import { componentOf, labOf } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { cellAt } from '../counters.ts'
import { measureOf } from '../measures.ts'
import type { Run } from '../run.ts'
import { cellOf, tableOf } from '../table.ts'
import { isStepBased } from '../text/instantText.ts'
import { extentOf } from '../waits/extent.ts'
import { changePrefix } from './earlierFigure.ts'
import { describeNoFailure, type OutcomeText, otherOutcomesOf } from './otherOutcomes.ts'
import { asHeading, variantNamesOf } from './variantNames.ts'

/** `earlier` stands before the amount of the result: `31 s → `. */
export type HeadFigure = OutcomeText & { readonly isMain?: true; readonly earlier?: string }

export type HeadContent = {
  readonly name: string
  /** The release, unless the name has it. */
  readonly release: string
  readonly figures: readonly HeadFigure[]
  /** The scope of the result, or that nothing fails. In a lab without timers, what decides the result. */
  readonly remark: string
}

export type HeadOptions = {
  /** A lane below the head draws the result, so the head leaves it out. */
  readonly hasResultLane?: boolean | undefined
  /** The cursor's time in ms, if the figures are those that the run has reached by then. */
  readonly at?: number | undefined
  /** The run before the user's edits. */
  readonly was?: Run | undefined
}

/** A lab without a cluster simulates only its client, so a variant with librdkafka has that library's release. */
export function shownReleaseOf({ variants, world }: Scenario, variant: number): string {
  const isOfLibrary = usesLibrdkafka(variants[variant], 'producer') && componentOf(world.workload) !== 'cluster'
  return isOfLibrary ? LIBRDKAFKA_NAME : releaseName(variants[variant].kafka)
}

export function headTitleOf(run: Run, variant: number): Omit<HeadContent, 'figures' | 'remark'> {
  const name = asHeading(variantNamesOf(run.scenario)[variant])
  const release = shownReleaseOf(run.scenario, variant)
  const version = release === LIBRDKAFKA_NAME ? release.split(' ')[1] : run.scenario.variants[variant].kafka
  if (name.includes(version) || name.includes(release)) return { name, release: '' }
  return { name, release: release === LIBRDKAFKA_NAME && name === 'librdkafka' ? version : release }
}

export function headContentOf(run: Run, variant: number, options: HeadOptions): HeadContent {
  return {
    ...headTitleOf(run, variant),
    figures: headFiguresOf(run, variant, options),
    remark: options.at === undefined ? remarkOf(run, variant, options) : '',
  }
}

export function headFiguresOf(run: Run, variant: number, { hasResultLane, at, was }: HeadOptions): HeadFigure[] {
  const others = otherOutcomesOf(run, variant)
  if (hasResultLane) return others
  const figureOf = (id: string): HeadFigure => {
    const { value, tone } = (at === undefined ? undefined : cellAt(run, variant, id, at)) ?? cellOf(run, variant, id)
    const { column } = labOf(run.scenario).measures[id]
    // "future fails after 60 s" has its own subject, so it cannot continue the name of the measure.
    const hasEnded = at === undefined || at >= (extentOf(run, variant, id)?.to ?? 0)
    const separator = hasEnded && run.readings[variant][id]?.isInFuture ? ': ' : ' '
    return { id, words: [column + separator, value, ''], isFailure: tone === 'bad' }
  }
  const main = { ...figureOf(measureOf(run)), isMain: true } as const
  if (at === undefined) return [{ ...main, earlier: changePrefix(was, run, variant, main.id) }, ...others]
  const begun = others.filter(({ id }) => (extentOf(run, variant, id)?.from ?? run.until) <= at)
  return [main, ...begun.map(({ id }) => figureOf(id))]
}

function remarkOf(run: Run, variant: number, { hasResultLane }: HeadOptions): string {
  const main = measureOf(run)
  const { column } = labOf(run.scenario).measures[main]
  // A scope that the variants share is in the headline.
  const scopes = run.readings.map((readings) => readings[main]?.scope)
  if (scopes[variant] && new Set(scopes.filter(Boolean)).size > 1) return `${column}: ${scopes[variant]}`
  if (hasResultLane) return describeNoFailure(run, variant)
  const [first] = isStepBased(run.scenario) ? tableOf(run).rows[variant].decidedBy : []
  return first ? `${(first.problem !== column && first.problem) || 'Decided by'}: ${toPlainText(first.cause)}` : ''
}
