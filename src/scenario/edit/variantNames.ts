// Renames a variant when an edit makes the name from its preset wrong.

import { releaseById, releaseName } from '../../kafka/releases.ts'
import { settingOf } from '../../kafka/settings/settings.ts'
import type { Component } from '../../kafka/settings/types.ts'
import { componentOf } from '../../labs/lab.ts'
import { relatedPresets } from '../findPreset.ts'
import type { Preset } from '../preset.ts'
import type { Scenario, Variant } from '../scenario.ts'

const namesIn = (some: readonly Preset[]): ReadonlySet<string> =>
  new Set(some.flatMap(({ scenario }) => scenario.variants.map(({ name }) => name)))

/** The variant names of presets whose variants differ in their faults. */
const faultVariantNames = (presets: readonly Preset[]): ReadonlySet<string> =>
  namesIn(presets.filter(({ scenario }) => scenario.variants.some(({ world }) => world?.faults)))

/** The edited scenario. Each variant whose preset name no longer fits is renamed after its release. */
export function renameOutdatedVariants(before: Scenario, after: Scenario): Scenario {
  if (before.lab !== after.lab || before.variants.length !== after.variants.length) return after
  const given = namesIn(relatedPresets(after))
  const variants = after.variants.map((variant, index) => {
    const was = before.variants[index]
    if (was?.name !== variant.name || !given.has(variant.name) || !isOutdated(before, was, after, variant))
      return variant
    return { ...variant, name: releaseName(variant.kafka) }
  })
  return variants.every((variant, index) => variant === after.variants[index]) ? after : { ...after, variants }
}

/** Whether the edit changed something that the name refers to: the release, the latency, the faults or a setting. */
function isOutdated(before: Scenario, was: Variant, after: Scenario, is: Variant): boolean {
  if (was.kafka !== is.kafka) return is.name.startsWith(releaseById(was.kafka)?.label ?? was.kafka)
  if (latencyOf(before, was) !== latencyOf(after, is) && / ms\b/.test(is.name)) return true
  if (faultVariantNames(relatedPresets(after)).has(is.name) && faultsOf(before, was) !== faultsOf(after, is))
    return true
  return changedValues(componentOf(after.world.workload), was, is).some(([key, value]) =>
    mentionsSetting(is.name, key, value),
  )
}

/** The settings that changed, with their previous values. */
function changedValues(component: Component, was: Variant, is: Variant): [key: string, value: string][] {
  const [old, now] = [was.config[component] ?? {}, is.config[component] ?? {}]
  const inForce = (config: typeof old, key: string) => config[key] ?? settingOf(was.kafka, key, component)?.default
  return Object.keys({ ...old, ...now }).flatMap((key): [string, string][] => {
    const value = inForce(old, key)
    return value === inForce(now, key) ? [] : [[key, String(value)]]
  })
}

/** Words that variant names use for a setting instead of its literal value. */
const settingAliases: { readonly [key: string]: RegExp } = {
  'eligible.leader.replicas.version': /ELR/,
  'unclean.leader.election.enable': /unclean|recipe/,
  'min.insync.replicas': /min ISR|recipe/,
  acks: /acks|recipe/,
  'request.required.acks': /acks|recipe/,
}

/** Whether a name mentions a setting, by an alias or by its value, as in `F = 600`. */
const mentionsSetting = (name: string, key: string, value: string): boolean =>
  settingAliases[key]?.test(name) || name.split(/[\s,=]+/).includes(value)

const latencyOf = ({ world }: Scenario, variant: Variant): number => variant.world?.latency ?? world.latency

/** A comparison key for the faults that are enabled in a variant. It ignores their timing. */
const faultsOf = ({ world }: Scenario, variant: Variant): string =>
  JSON.stringify(
    world.faults
      .filter(({ on }, index) => variant.world?.faults?.find(([fault]) => fault === index)?.[1] ?? on)
      .map(({ at: _, until: __, on: ___, ...what }) => what),
  )
