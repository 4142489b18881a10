// Describes the effect of undo and redo for screen readers.

import { accessibleFaultLabel } from '../../base/scenario/faultTexts.ts'
import { isObject } from '../../base/scenario/parse/reader.ts'
import type { Scenario, Variant } from '../../base/scenario/scenario.ts'

/**
 * Describes what changed between two scenarios: `removed Kafka 3.9`, `Kafka 2.7:
 * linger.ms`, `latency`.
 */
export function describeEdit(before: Scenario, after: Scenario): string {
  if (before.title !== after.title) return `the title is ${after.title}`
  const texts = [
    ...describeFaultChanges(before, after),
    ...describeVariantChanges(before, after),
    ...describeOtherChanges(before, after),
  ]
  return texts.length > 0 ? texts.join('; ') : 'typed text'
}

function describeFaultChanges(before: Scenario, after: Scenario): string[] {
  const [old, now] = [before.world, after.world]
  const gone = old.faults.filter((fault) => !now.faults.includes(fault))
  const come = now.faults.filter((fault) => !old.faults.includes(fault))
  const isMore = (more: Scenario, less: Scenario) => more.world.faults.length > less.world.faults.length
  if (isMore(after, before))
    return come.map((fault) => `added the fault “${accessibleFaultLabel(fault, now.nodes, after.lab)}”`)
  if (isMore(before, after))
    return gone.map((fault) => `removed the fault “${accessibleFaultLabel(fault, old.nodes, after.lab)}”`)
  return come.map((fault) => `${accessibleFaultLabel(fault, now.nodes, after.lab)}${fault.on ? '' : ', off'}`)
}

function describeVariantChanges({ variants: old }: Scenario, { variants: now }: Scenario): string[] {
  if (now.length > old.length) return now.filter((each) => !old.includes(each)).map(({ name }) => `added ${name}`)
  if (now.length < old.length) return old.filter((each) => !now.includes(each)).map(({ name }) => `removed ${name}`)
  return now.flatMap((variant, index) => describeVariantChange(old[index], variant))
}

function describeVariantChange(old: Variant, now: Variant): string[] {
  if (old === now) return []
  const what = changedKeys(old, now)
  return what.length > 0 ? [`${now.name}: ${what.join(', ')}`] : []
}

/** Changes other than faults and variants: the rest of the world, the seed and the run length. */
function describeOtherChanges(before: Scenario, after: Scenario): string[] {
  const rest = ({ world: { faults: _, ...world }, seed, until }: Scenario) => ({
    ...world,
    seed,
    'run length': until,
  })
  return changedKeys(rest(before), rest(after))
}

/** The keys of all values that differ, at any depth. */
function changedKeys(a: unknown, b: unknown, name = ''): string[] {
  if (JSON.stringify(a) === JSON.stringify(b)) return []
  // A missing value counts as an empty object.
  const [old, now] = [a ?? {}, b ?? {}]
  if (!isObject(old) || !isObject(now)) return [name]
  const keys = new Set([...Object.keys(old), ...Object.keys(now)])
  return [...keys].flatMap((key) => changedKeys(old[key], now[key], key))
}
