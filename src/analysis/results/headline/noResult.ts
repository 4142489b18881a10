// The headlines of runs that have no result to state: a client does not start, a run stops early, or nothing is tested.

import { capitalize, lowerFirst } from '../../../base/core/text/grammar.ts'
import { NO_EFFECT } from '../../../base/scenario/faultRemarks.ts'
import { isBad } from '../measures.ts'
import { findDistrust } from '../notes/distrust.ts'
import { rejectedClientOf } from '../notes/rejectedClient.ts'
import { endsBeforeFaults, isOnlyLucky, isTested, nameOfFault, untestedIn } from '../notes/untested.ts'
import type { ComparedVariant, Headline } from '../result.ts'
import { isStopped, type Run } from '../run.ts'
import { formatStop } from '../text/instants.ts'
import { formatVariantPrefix, variantNamesOf } from './variantNames.ts'

/** Returns why the readings of these variants mean nothing, or undefined if they can be stated. */
export function describeNoResult(run: Run, variants: readonly ComparedVariant[]): Headline['sentence'] | undefined {
  // A client that does not start matters more than anything that its run shows.
  const rejection = describeRejection(run)
  if (rejection) return rejection

  const stopped = variants.find(({ index }) => isStopped(run, index))
  if (stopped) {
    const text = `stops at ${formatStop(run.traces[stopped.index])}`
    const label = run.traces.length > 1 ? formatVariantPrefix(stopped) : ''
    return [`${label}The run `, { text, tone: 'plain' }, ', before there is a result']
  }
  const distrust = findDistrust(
    run,
    variants.map(({ index }) => index),
  )
  if (!distrust) return undefined
  const untested = variants.filter(({ index }) => distrust.variants.includes(index))
  return describeUntested(distrust.clause, untested, variants.length)
}

/** Returns why a run without a problem proves nothing. Above a picture, a line below the headline says that instead. */
export function describeUnprovenAllClear(
  run: Run,
  variants: readonly ComparedVariant[],
): Headline['sentence'] | undefined {
  const hasProblem = variants.some(({ index }) => Object.values(run.readings[index]).some(isBad))
  if (hasProblem) return undefined
  if (variants.every(({ index }) => endsBeforeFaults(run, index)))
    return describeUntested('the run ends before any fault starts', variants, variants.length)
  const untested = variants.filter(({ index }) => !isTested(run, index) && !isOnlyLucky(run, index))
  if (run.question || untested.length === 0) return undefined
  return describeUntested(describeWhyUntested(run, untested[0].index), untested, variants.length)
}

/** Returns why the first of the untested variants is not tested. It is named unless all compared ones are untested. */
function describeUntested(
  reason: string,
  untested: readonly ComparedVariant[],
  comparedCount: number,
): Headline['sentence'] {
  const [first] = untested
  const verdict = { text: 'Not tested', tone: 'plain' } as const
  return untested.length < comparedCount
    ? [formatVariantPrefix(first), verdict, `, because ${reason}`]
    : [verdict, `: ${reason}`]
}

/** Returns a clause that says why a variant's run proves nothing. */
function describeWhyUntested(run: Run, variant: number): string {
  const idle = untestedIn(run, variant).faults.at(0)
  if (!idle) return 'the run ends before its outcome is known'
  return `${lowerFirst(nameOfFault(run.scenario, idle.fault))} ${idle.partly ?? NO_EFFECT}`
}

function describeRejection({ scenario }: Run): Headline['sentence'] | undefined {
  const verdicts = scenario.variants.map((_, variant) => rejectedClientOf(scenario, variant)?.verdict)
  const first = verdicts.findIndex((each) => each !== undefined)
  const verdict = verdicts[first]
  if (verdict === undefined) return undefined
  const isEverywhere = verdicts.every((each) => each === verdict)
  const label = isEverywhere ? '' : formatVariantPrefix({ name: variantNamesOf(scenario)[first] })
  return [label, { text: capitalize(verdict), tone: 'bad' }]
}
