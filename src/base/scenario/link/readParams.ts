// Reads the parameters that params.ts writes. The result is not validated here. `parse` does that and reports the problems.

import { settingKeys } from '../../kafka/settings/form.ts'
import type { Component } from '../../kafka/settings/types.ts'
import { kernelParams } from '../declared/kernel.ts'
import { optionalFields } from '../declared/optional.ts'
import { networkFields, optionalClientFields, overrideFields } from '../declared/world.ts'
import { takeFields } from '../fields/fieldSet.ts'
import { withDashes } from '../fields/scalars.ts'
import type { Lab } from '../lab.ts'
import { componentOf, labOfInput } from '../labs.ts'
import { limits } from '../limits.ts'
import { isLongText } from '../parse/settingValues.ts'
import type { Workload } from '../scenario.ts'
import { DEFAULT_LAB, faultParamsOf, type LinkParams } from './params.ts'
import { definedFields, listFromCount, numberOrText, type TakeParam, toZeroBased } from './text.ts'

type Input = { [key: string]: unknown }

function faultIn(lab: Lab, key: string, take: TakeParam): unknown {
  const text = take(key)
  if (text === undefined) return undefined
  const [kind = '', node, time = '', ...rest] = text.split(',')
  const [at, until] = time.split('-').map(numberOrText)
  const way = rest.find((part) => part !== 'off')
  return definedFields({
    at,
    until,
    kind: withDashes.fromText(kind),
    node: toZeroBased(numberOrText(node)),
    way: way && withDashes.fromText(way),
    ...takeFields(faultParamsOf(lab), `${key}.`, take),
    on: !rest.includes('off'),
  })
}

/** Converts parameters to input for `parse`. */
export function inputFromParams(pieces: LinkParams): {
  readonly input: unknown
  readonly unknownKeys: readonly string[]
} {
  const left = new Map(pieces)
  const take = (key: string): string | undefined => {
    const value = left.get(key)
    left.delete(key)
    return value
  }
  const lab = take('lab') ?? DEFAULT_LAB
  const world = worldIn(labOfInput(lab, left.get('workload')?.split(',')[0]), take)
  const variants = listFromCount(take('variants'), limits.variants, (n) => variantIn(left, `v${n}.`, clientIn(world)))
  const head = {
    v: 1,
    lab,
    title: take('title') ?? '',
    seed: numberOrText(take('seed')),
    until: numberOrText(take('until')),
  }
  const input = { ...head, world, variants, measure: take('measure'), ...takeFields(optionalFields, '', take) }
  return { input, unknownKeys: [...left.keys()] }
}

function worldIn(lab: Lab, take: TakeParam): Input {
  const { nodes, workload } = lab
  if (lab.world === 'none') return takeFields({ workload }, '', take)
  return {
    ...takeFields({ nodes, ...networkFields, workload, ...optionalClientFields }, '', take),
    faults: listFromCount(take('faults'), limits.faults, (n) => faultIn(lab, `f${n}`, take)),
  }
}

/** The component that the variants' settings apply to. */
const clientIn = ({ workload }: Input): Component => componentOf(workload as Workload)

/** All but a few Kafka keys contain a dot. */
const looksLikeSetting = (key: string): boolean => key.includes('.') || settingKeys.includes(key)

/** Variant keys that contain a dot but are not settings. */
const notSettings = new RegExp(`^(?:knob\\.|clients\\.|parked\\.|kernel\\.(?:${Object.keys(kernelParams).join('|')})$)`)

function booleanOrText(text: string): boolean | string {
  if (text === 'true') return true
  if (text === 'false') return false
  return text
}

/** Reads the parameters with the variant's prefix `at`, and removes them from `left`. */
function variantIn(left: Map<string, string>, at: string, component: Component): Input {
  const own = [...left]
    .filter(([key]) => key.startsWith(at))
    .map(([key, value]) => [key.slice(at.length), value] as const)
  for (const [key] of own) left.delete(at + key)
  const flat = new Map(own)
  const under = (prefix: string) =>
    own.filter(([key]) => key.startsWith(prefix)).map(([key, value]) => [key.slice(prefix.length), value] as const)
  const settings = (of: readonly (readonly [string, string])[]) =>
    of.map(([key, value]) => [key, isLongText(value) ? value : numberOrText(value)] as const)
  const knobs = under('knob.').map(([knob, value]) => [knob, booleanOrText(value)] as const)
  const parked = settings(under('parked.'))
  const config = settings(own.filter(([key]) => looksLikeSetting(key) && !notSettings.test(key)))
  const world = takeFields(overrideFields, '', (key) => flat.get(key))
  const proposal = flat.get('proposal')
  const words = own.filter(([key]) => !looksLikeSetting(key) && !['kafka', 'name', ...Object.keys(world)].includes(key))
  return definedFields({
    ...Object.fromEntries(words),
    name: flat.get('name'),
    proposal: proposal === undefined ? undefined : booleanOrText(proposal),
    kafka: flat.get('kafka'),
    clients: under('clients.').length > 0 ? Object.fromEntries(under('clients.')) : undefined,
    knobs: knobs.length > 0 ? Object.fromEntries(knobs) : undefined,
    config: config.length > 0 ? { [component]: Object.fromEntries(config) } : {},
    parked: parked.length > 0 ? { [component]: Object.fromEntries(parked) } : undefined,
    world: Object.keys(world).length > 0 ? world : undefined,
  })
}
