// Chooses the written gain and cost that fit a change: those of its direction or its new value, for its client.
// It does not import the help of the settings, so a first screen can use it.

import { gainsAndCostsOf, textIdOf } from '../../../base/kafka/settings/gainsAndCosts/lookup.ts'
import type { GainAndCost, GainsAndCosts } from '../../../base/kafka/settings/gainsAndCosts/types.ts'
import type { Value } from '../../../base/kafka/settings/types.ts'
import type { Input } from '../../../base/scenario/inputs/input.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { librdkafkaClientOf, type Owner, ownerOf, type ValueChange } from '../applied.ts'
import { findSpecialCases } from './specialCases.ts'

export type StatedSide = { readonly text: string; readonly isSimulated: boolean }

type StatedMove = {
  /** `higher`, `lower`, or the new value of a choice. */
  readonly move: string
  readonly gain: StatedSide
  readonly cost: StatedSide
  readonly conditions: readonly string[]
  readonly texts: GainsAndCosts
  /** A sentence that says where the setting applies. Most sizes have none. */
  readonly scope: string | undefined
}

const scopeByOwner: { readonly [owner in Owner]?: string } = {
  producer: 'It is a setting of the producer.',
  consumers: 'It is a setting of each consumer.',
  'admin client': 'It is a setting of the admin client.',
  topic: 'It is a setting of the topic.',
  brokers: 'It is a setting of each broker.',
  controllers: 'It is a setting of the controllers, and applies to the whole cluster.',
  host: 'This kernel setting applies to all TCP connections of the host.',
  JVM: 'It applies to the whole JVM.',
}

/** The size that the input `nodes` stands for, by the lab's kind of node. */
const sizeByHost = { broker: 'brokers', node: 'controllers', consumer: 'consumers' } as const

/** Returns the texts for a change, or undefined if its input has none. `changed` has the change in its only variant. */
export function statedMoveOf(changed: Scenario, change: ValueChange): StatedMove | undefined {
  const { key, owner, isLibrdkafka, texts } = findTexts(changed, change.input)
  if (!texts) return undefined
  const move = texts.moves.higher ? directionOf(texts, change) : wordOf(change.to)
  const usual = texts.moves[move]
  if (!usual) return undefined

  const specialCases = findSpecialCases({ changed, id: textIdOf(key), from: change.from, move, owner, isLibrdkafka })
  const { gain, cost, unsimulated }: GainAndCost = Object.assign({}, usual, ...specialCases)
  const isSimulated = (side: 'gain' | 'cost'): boolean =>
    unsimulated !== side && unsimulated !== 'both' && !texts.unsimulatedIn?.includes(changed.lab)
  return {
    texts,
    move,
    scope: texts.scope ?? scopeByOwner[owner],
    gain: { text: gain, isSimulated: isSimulated('gain') },
    cost: { text: cost, isSimulated: isSimulated('cost') },
    conditions: [usual, ...specialCases].map(({ condition }) => condition).filter((text) => text !== undefined),
  }
}

/** Returns the sentences about what a change needs, and about what else it applies to. */
export function listConditionsOf(changed: Scenario, steps: readonly ValueChange[]): string[] {
  const sentences = new Set<string>()
  for (const step of steps) {
    const stated = statedMoveOf(changed, step)
    if (!stated) continue
    for (const condition of stated.conditions) sentences.add(condition)
    if (stated.texts.reachesOthers && stated.scope) sentences.add(stated.scope)
  }
  return [...sentences]
}

/** Returns the texts of an input in the first variant, and the facts that select them. */
export function findTexts(scenario: Scenario, input: Input) {
  const id = input.id === 'nodes' ? sizeByHost[labOf(scenario).host] : input.id
  const key = input.keyIn?.(scenario, 0) ?? id
  const owner = ownerOf(scenario, key)
  const isLibrdkafka = librdkafkaClientOf(scenario, owner) !== undefined
  return { key, owner, isLibrdkafka, texts: gainsAndCostsOf(key, isLibrdkafka) }
}

function directionOf({ unlimitedUpTo }: GainsAndCosts, { from, to }: ValueChange): 'higher' | 'lower' {
  const rankOf = (value: Value): number => (Number(value) <= (unlimitedUpTo ?? -Infinity) ? Infinity : Number(value))
  return rankOf(to) < rankOf(from) ? 'lower' : 'higher'
}

/** acks=-1 and acks=all are the same. */
const wordOf = (value: Value): string => (String(value) === '-1' ? 'all' : String(value))
