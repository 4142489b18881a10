// Finds a problem that depends on the seed or on the time of the fault, so that a lucky run does not give the answer.

import type { Measure, Reading } from '../../base/core/measure.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Sometimes } from '../results/analysis.ts'
import { isBad, isProblem, measureOf } from '../results/measures.ts'
import type { Run } from '../results/run.ts'
import type { Sample } from './samples.ts'

/** A problem is rare if at most this fraction of the runs has it. */
const RARE = 0.1
/** A wait is of another kind if it is this many times as long as in the shown run, and at least `LONG_MS`. */
const LONGER = 10
const LONG_MS = 5000
/** A wait that a lab counts as a problem must be longer by at least this. */
const NOTABLE_MS = 2000

/** The first sample is the run that is shown. Undefined if it is as bad as any other, and not by rare chance. */
export function sometimesOf(run: Run, samples: readonly Sample[]): Sometimes | undefined {
  const { measures } = labOf(run.scenario)
  const [{ readings: own }] = samples
  const hasProblem = Object.values(own).some(isBad)
  const main = measureOf(run)
  const hasFailure = Object.values(own).some(isFailure)
  // An error says best what goes wrong.
  const failing = Object.keys(measures).filter((id) => samples.some(({ readings }) => readings[id]?.fails))
  const ids = [...new Set([...failing, main, ...Object.keys(measures)])].filter(
    (id) => !hasFailure || measures[id].unit === 'count',
  )
  const lacked = ids.flatMap((id) => {
    const runs = samples.filter(({ readings }) => isWorse(measures[id], readings[id], own[id]))
    const failures = runs.filter(
      ({ readings }) => isFailure(readings[id]) || (measures[id].unit === 'count' && measures[id].harm),
    )
    // Next to a problem of the shown run, only a failure, harm or the headline's own measure is worth a sentence.
    const found = failures.length > 0 || (hasProblem && id !== main) ? failures : runs
    return found.length > 0 ? { id, runs: found, isFailure: failures.length > 0 } : []
  })
  const [worst] = lacked.sort((a, b) => Number(b.isFailure) - Number(a.isFailure) || b.runs.length - a.runs.length)
  const alike = samples.filter(({ readings }) => isProblem(measures[main], readings[main]))
  const isRareLuck = isBad(own[main]) && alike.length <= RARE * samples.length
  const { id, runs } = worst ?? { id: main, runs: isRareLuck ? alike : [] }
  const sorted = runs.toSorted((a, b) => (a.readings[id]?.value ?? 0) - (b.readings[id]?.value ?? 0))
  const [typical, most] = [sorted.at(sorted.length >> 1), sorted.at(-1)]
  // A typical loss of 2 records would hide that other runs lose 12,000.
  const isSkewed =
    measures[id].unit === 'count' && Number(most?.readings[id]?.value) > LONGER * Number(typical?.readings[id]?.value)
  const example = isSkewed ? most : typical
  const found = example?.readings[id]
  if (!example || !found) return undefined
  const reading = isSkewed ? { ...found, predicate: found.predicate.replace('#', 'up to #') } : found
  const isRare = runs.length <= RARE * samples.length
  return { id, reading, example, count: runs.length, runs: samples.length, isShown: !worst, isRare }
}

/** A wait that only the end of a run cuts off is no failure. */
const isFailure = (reading: Reading | undefined): boolean =>
  reading?.severity === 'failure' && (!reading.atLeast || reading.isEndless === true)

function isWorse({ unit, better }: Measure, reading: Reading | undefined, shown: Reading | undefined): boolean {
  if (!reading || better === 'more' || shown?.isCutOff || shown?.atLeast) return false
  if (isFailure(reading)) return !isFailure(shown)
  const before = shown?.value ?? 0
  if (unit === 'count') return isBad(reading) && before === 0
  if (isBad(reading) && !isBad(shown)) return reading.value >= Math.max(2 * before, before + NOTABLE_MS)
  return reading.value >= Math.max(LONGER * before, LONG_MS)
}
