// Reads the parameters that params.ts writes. The result is not validated here. `parse` does that and reports the problems.

import { settingKeys } from '../../kafka/settings/form.ts'
import type { Component } from '../../kafka/settings/types.ts'
import { componentOf, labOfInput } from '../../labs/index.ts'
import { nodeLimitOf } from '../parse/fields.ts'
import { isLongText } from '../parse/settingValues.ts'
import { limits, type Workload } from '../scenario.ts'
import { DEFAULT_LAB, type LinkParams } from './params.ts'
import { definedFields, listFromCount, numberOrText, parseYesNo, type TakeParam, toZeroBased } from './text.ts'

type Input = { [key: string]: unknown }

const spaced = (words: string): string => words.replaceAll('-', ' ')

const parseOnOff = (text: string | undefined): unknown => (text === 'on' ? true : text === 'off' ? false : text)
function kernelIn(key: string, take: TakeParam): unknown {
  const text = take(key)
  const [idle, interval, probes] = take(`${key}.keepalive`)?.split('-').map(numberOrText) ?? []
  const [hz, phase] = take(`${key}.wheel`)?.split('-').map(numberOrText) ?? []
  const further = definedFields({
    rtoMax: numberOrText(take(`${key}.rtoMax`)),
    dataRetries: numberOrText(take(`${key}.dataRetries`)),
    userTimeout: numberOrText(take(`${key}.userTimeout`)),
    keepalive: idle === undefined ? undefined : definedFields({ idle, interval, probes }),
    wheel: hz === undefined ? undefined : definedFields({ hz, phase }),
  })
  if (text === undefined) return Object.keys(further).length > 0 ? further : undefined
  if (text === 'never') return { giveUpAfter: null, ...further }
  // A version without sysctls, such as 5.15 or 5.15.0-91-generic.
  if (/^[^-]+\.\d+$|\d\.\d+\.\d/.test(text) && !/^[^-]+-\d+-\d+$/.test(text)) return { release: text, ...further }
  if (!text.includes('-')) return { giveUpAfter: numberOrText(text), ...further }
  const [release, synRetries, linearTimeouts] = text.split('-')
  return { release, synRetries: numberOrText(synRetries), linearTimeouts: numberOrText(linearTimeouts), ...further }
}

function faultIn(key: string, take: TakeParam): unknown {
  const text = take(key)
  if (text === undefined) return undefined
  const [kind = '', node, time = '', ...rest] = text.split(',')
  const [at, until] = time.split('-')
  const way = rest.find((part) => part !== 'off')
  const by = take(`${key}.by`)
  return definedFields({
    at: numberOrText(at),
    until: numberOrText(until),
    kind: spaced(kind),
    node: toZeroBased(numberOrText(node)),
    peer: toZeroBased(numberOrText(take(`${key}.peer`))),
    address: numberOrText(take(`${key}.address`)),
    way: way && spaced(way),
    by: by && spaced(by),
    slower: numberOrText(take(`${key}.slower`)),
    message: take(`${key}.message`),
    nth: numberOrText(take(`${key}.nth`)),
    toldAfter: numberOrText(take(`${key}.toldAfter`)),
    resumes: take(`${key}.resumes`),
    resets: parseYesNo(take(`${key}.resets`)),
    answers: servedRequestsIn(take(`${key}.answers`)),
    partition: numberOrText(take(`${key}.partition`)),
    error: take(`${key}.error`),
    idleFor: numberOrText(take(`${key}.idleFor`)),
    on: !rest.includes('off'),
  })
}

const servedRequestsIn = (text: string | undefined): unknown => text && spaced(text)

/** `1-off,2-on` */
const faultOverridesIn = (text: string | undefined): unknown =>
  text?.split(',').map((pair) => {
    const [fault, on] = pair.split('-')
    return [toZeroBased(numberOrText(fault)), parseOnOff(on)]
  })

/** `1,2` */
const numbersIn = (text: string | undefined): unknown[] | undefined => text?.split(',').map(numberOrText)

/** `partition 0,51` */
function openedIn(text: string | undefined): unknown {
  if (text === undefined) return undefined
  const [, lane, first] = /^(.*),([^,]*)$/s.exec(text) ?? []
  return [lane, toZeroBased(numberOrText(first))]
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
  const world = worldIn(lab, take)
  const variants = listFromCount(take('variants'), limits.variants, (n) => variantIn(left, `v${n}.`, clientIn(world)))
  const head = {
    v: 1,
    lab,
    title: take('title') ?? '',
    seed: numberOrText(take('seed')),
    until: numberOrText(take('until')),
  }
  const texts = (key: string, most: number): string[] =>
    Array.from({ length: most }, (_, i) => take(`${key}.${i + 1}`) ?? []).flat()
  const stepIn = (n: number): Input =>
    definedFields({ text: take(`s${n}`), view: viewIn((key) => take(`s${n}.${key}`)) })
  const chosen = definedFields({
    measure: take('measure'),
    preset: take('preset'),
    vary: texts('vary', limits.axes),
    requirements: texts('require', limits.requirements),
    steps: left.has('steps') ? listFromCount(take('steps'), limits.presentedSteps, stepIn) : undefined,
    view: viewIn(take),
  })
  const input = { ...head, world, variants, ...chosen }
  return { input, unknownKeys: [...left.keys()] }
}

function viewIn(take: TakeParam): Input | undefined {
  const [variant, row] = take('selected')?.split(',') ?? []
  const view = definedFields({
    from: numberOrText(take('from')),
    to: numberOrText(take('to')),
    playhead: numberOrText(take('playhead')),
    selected: variant && [toZeroBased(numberOrText(variant)), numberOrText(row)],
    axis: take('axis'),
    brush: numbersIn(take('brush')),
    overlay: numbersIn(take('overlay'))?.map(toZeroBased),
    only: take('only'),
    opened: openedIn(take('opened')),
    compared: numbersIn(take('compared'))?.map(toZeroBased),
    allLanes: parseYesNo(take('allLanes')),
    allMessages: parseYesNo(take('allMessages')),
    realRun: parseYesNo(take('realRun')),
    tab: take('tab'),
    node: take('node'),
    hideRoutine: parseYesNo(take('hideRoutine')),
  })
  return Object.keys(view).length > 0 ? view : undefined
}

function worldIn(lab: string, take: TakeParam): Input {
  const [kind = '', named] = take('workload')?.split(',') ?? []
  const own = labOfInput(lab, kind)
  const { format, world: used } = own
  const workload = format.takeWorkload(kind, named, take)
  if (used === 'none') return { workload }
  const node = (n: number) => {
    const boot = take(`n${n}.boot`)
    const addresses = numberOrText(take(`n${n}.addresses`) ?? '1')
    return definedFields({
      name: take(`n${n}.name`) ?? format.freshNode(n).name,
      bootstrap: boot === undefined ? true : boot === 'no' ? false : boot,
      addresses,
      membership: take(`n${n}.membership`),
      observer: parseYesNo(take(`n${n}.observer`)),
    })
  }
  return {
    nodes: listFromCount(take('nodes'), nodeLimitOf(own), node),
    kernel: kernelIn('kernel', take),
    latency: numberOrText(take('latency')),
    service: numberOrText(take('service')),
    jitter: parseOnOff(take('jitter')),
    selectOvershootMs: numberOrText(take('overshoot')),
    faults: listFromCount(take('faults'), limits.faults, (n) => faultIn(`f${n}`, take)),
    workload,
    ...definedFields({ firstBroker: toZeroBased(numberOrText(take('firstBroker'))) }),
  }
}

/** The component that the variants' settings apply to. */
const clientIn = ({ workload }: Input): Component => componentOf(workload as Workload)

/** All but a few Kafka keys contain a dot. */
const looksLikeSetting = (key: string): boolean => key.includes('.') || settingKeys.includes(key)

/** Variant keys that contain a dot but are not settings. */
const notSettings = /^(?:knob\.|parked\.|kernel\.(?:rtoMax|dataRetries|userTimeout|keepalive|wheel)$)/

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
  const knobs = under('knob.').map(
    ([knob, value]) => [knob, value === 'true' ? true : value === 'false' ? false : value] as const,
  )
  const parked = settings(under('parked.'))
  const config = settings(own.filter(([key]) => looksLikeSetting(key) && !notSettings.test(key)))
  const world = definedFields({
    kernel: kernelIn('kernel', (key) => flat.get(key)),
    latency: numberOrText(flat.get('latency')),
    jitter: parseOnOff(flat.get('jitter')),
    seed: numberOrText(flat.get('seed')),
    faults: faultOverridesIn(flat.get('faults')),
  })
  const words = own.filter(([key]) => !looksLikeSetting(key) && !['kafka', 'name', ...Object.keys(world)].includes(key))
  return definedFields({
    ...Object.fromEntries(words),
    name: flat.get('name'),
    kafka: flat.get('kafka'),
    knobs: knobs.length > 0 ? Object.fromEntries(knobs) : undefined,
    config: config.length > 0 ? { [component]: Object.fromEntries(config) } : {},
    parked: parked.length > 0 ? { [component]: Object.fromEntries(parked) } : undefined,
    world: Object.keys(world).length > 0 ? world : undefined,
  })
}
