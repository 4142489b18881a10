// Keeps variant names true after an edit, because the headline uses them.

import { releaseName } from '../../kafka/releases.ts'
import { relatedPresets, sourcePresetOf } from '../findPreset.ts'
import { limits } from '../limits.ts'
import type { Scenario } from '../scenario.ts'
import { worldOf } from '../variantWorld.ts'
import { namePartsOf } from './nameParts.ts'

const SEPARATOR = /(, | with | without | and )/

/** The edited scenario. Each part of a name that the edit made wrong is updated, or else dropped. */
export function renameOutdatedVariants(before: Scenario, after: Scenario): Scenario {
  if (before.variants.length !== after.variants.length) return after
  const variants = after.variants.map((variant, index) => {
    if (before.variants[index].name !== variant.name) return variant
    const name = (variant.name === releaseName(variant.kafka) ? restoredName : updatedName)(before, after, index)
    return name === variant.name ? variant : { ...variant, name }
  })
  return variants.every((variant, index) => variant === after.variants[index]) ? after : { ...after, variants }
}

/** A drag can pass through values at which an example's name is false. The name returns once it is true again. */
function restoredName(before: Scenario, after: Scenario, index: number): string {
  const { name } = after.variants[index]
  const original = sourcePresetOf(before)?.scenario
  if (original?.variants.length !== after.variants.length) return name
  const declared = original.variants[index].name
  const isTrueIn = (scenario: Scenario): boolean => {
    const variants = scenario.variants.with(index, { ...scenario.variants[index], name: declared })
    return updatedName(original, { ...scenario, variants }, index) === declared
  }
  return declared !== name && isTrueIn(after) && !isTrueIn(before) ? declared : name
}

function updatedName(before: Scenario, after: Scenario, index: number): string {
  const { name, kafka } = after.variants[index]
  const [was, is] = [namePartsOf(before, index), namePartsOf(after, index)]
  const update = (part: string, isFirst: boolean): string => {
    const id = Object.keys(was).find((each) => was[each] === part)
    if (id !== undefined) return is[id] || ''
    return (
      (isFirst && withRelease(part, before.variants[index].kafka, kafka)) ||
      (isOutdated(part, before, after, index) ? '' : part)
    )
  }
  // Parts and separators alternate.
  const pieces = name.split(SEPARATOR).map((piece, at) => (at % 2 === 0 ? update(piece, at === 0) : piece))
  if (pieces.join('') === name) return name
  const joined = pieces.reduce((text, piece, at) => {
    const longer = text === '' ? piece : text + pieces[at - 1] + piece
    return at % 2 === 0 && piece !== '' && longer.length <= limits.nameLength ? longer : text
  }, '')
  return joined || releaseName(kafka)
}

/** Replaces the release that a part starts with. Undefined if it starts with none. */
function withRelease(part: string, before: string, after: string): string | undefined {
  const name = releaseName(before)
  const spelling = [name, name.replace(/(\.\d+)\.0$/, '$1')].find((each) => `${part} `.startsWith(`${each} `))
  return spelling && (before === after ? part : part.replace(spelling, releaseName(after)))
}

/**
 * A preset's free text, such as `1 response lost`, describes what sets its variant apart: the faults, the release and
 * its behavior, or else the settings. It is outdated when that changes. Text that the user wrote is never outdated.
 */
function isOutdated(part: string, before: Scenario, after: Scenario, index: number): boolean {
  const variants = relatedPresets(after)
    .map(({ scenario }) => scenario.variants)
    .find((all) => all.some(({ name }) => name.split(SEPARATOR).includes(part)))
  if (variants === undefined) return false
  const subjectIn = (scenario: Scenario): unknown => {
    const { kafka, clients, knobs, config } = scenario.variants[index]
    // A name such as `3 voters cut off` also counts the faults that all variants share.
    if (variants.some(({ world }) => world?.faults)) return enabledFaults(scenario, index, /^\d/.test(part))
    const isOfRelease =
      variants.some(({ name }) => name === part) && variants.some((each) => each.kafka !== variants[0].kafka)
    return isOfRelease || variants.some((each) => each.knobs)
      ? [kafka, clients, knobs]
      : [kafka, clients, ...Object.values(config).flatMap((values) => Object.entries(values).sort())]
  }
  return JSON.stringify(subjectIn(before)) !== JSON.stringify(subjectIn(after))
}

/** Returns the faults that set a variant apart, without their times. */
function enabledFaults(scenario: Scenario, index: number, includesShared: boolean): unknown[] {
  const { faults, nodes } = worldOf(scenario, index)
  return faults
    .filter((_, n) => includesShared || scenario.variants.some((_, other) => !worldOf(scenario, other).faults[n].on))
    .filter(({ on, node, peer = 0 }) => on && Math.max(node, peer) < nodes.length)
    .map(({ at: _, until: __, ...what }) => Object.entries(what).sort())
}
