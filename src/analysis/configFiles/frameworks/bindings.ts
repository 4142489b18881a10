// Finds the Kafka client and the binder of each binding of Spring Cloud Stream (BindingServiceProperties).
//
// A binding is one input or output of the application, and a binder connects it to a message broker. Here, the binding
// `orders-out-0` is a producer, and gets the settings of the binder `eu`:
//
//   spring.cloud.stream.bindings.orders-out-0.binder=eu
//   spring.cloud.stream.binders.eu.type=kafka

import type { Pair } from '../pair.ts'
import { isSpringKey } from '../spring.ts'
import type { PlacedPair } from './layers.ts'

/** The last value of each key of a file. */
type ValuesByKey = ReadonlyMap<string, string | undefined>

/** Captures `orders-out-0` and `producer` in `spring.cloud.stream.kafka.bindings.orders-out-0.producer.sync`. */
const BINDING_KEY = /^spring\.cloud\.stream\.(?:kafka\.)?bindings\.([^.]+)\.([^.]+)/

/**
 * Moves the properties of each binding into the scope of its named binder. A profile can change that choice, so a file
 * with profiles stays as it is, and each binding is then checked with each binder.
 */
export function withBinderScopes(pairs: readonly Pair[]): readonly Pair[] {
  const springPairs = pairs.filter(({ key }) => isSpringKey(key))
  const hasNamedBinder = springPairs.some(({ binder }) => binder)
  // Without profiles, all pairs outside the binders share one scope. Each profile adds another.
  const scopesOutsideBinders = new Set(springPairs.filter(({ binder }) => !binder).map(({ scope }) => scope))
  if (!hasNamedBinder || scopesOutsideBinders.size !== 1) return pairs

  const [commonScope] = scopesOutsideBinders
  const values = indexValues(pairs)
  return pairs.map((pair) => {
    if (pair.scope !== commonScope) return pair
    const binding = BINDING_KEY.exec(pair.key)?.[1]
    if (!binding) return pair
    const binder = findBinderName(binding, values)
    if (!binder) return pair
    return { ...pair, binder, scope: `${commonScope} binder ${binder}`, inherits: commonScope }
  })
}

/**
 * Returns a pair without a key for the first output binding and the first input binding that have no Kafka setting of
 * their own. Such a pair makes the check look at the client of that binding, which is its `unit`. Otherwise, a setting
 * of the binder would go unchecked if all other bindings override it. One binding of each kind is enough, because all
 * plain ones get the same settings. `settings` are the Kafka settings among the `pairs`.
 */
export function findPlainBindings(pairs: readonly Pair[], settings: readonly PlacedPair[]): PlacedPair[] {
  const unitsWithSettings = new Set(settings.map(({ unit }) => unit))
  const values = indexValues(pairs)
  const plainBindings: PlacedPair[] = []
  for (const pair of pairs) {
    const [, binding, property] = BINDING_KEY.exec(pair.key) ?? []
    if (!binding || unitsWithSettings.has(binding) || !usesKafkaBinder(binding, values)) continue
    const component = findClient(binding, property)
    if (component) plainBindings.push({ ...pair, key: '', unit: binding, component })
  }

  const output = plainBindings.find(({ component }) => component === 'producer')
  const input = plainBindings.find(({ component }) => component === 'consumer')
  // With transactions, all output bindings use the binder's one producer.
  const bindings = unitsWithSettings.has('transaction') ? [input] : [output, input]
  return bindings.filter((binding) => binding !== undefined)
}

function indexValues(pairs: readonly Pair[]): ValuesByKey {
  return new Map(pairs.map(({ key, value }) => [key, value?.trim()]))
}

/** Returns the binder that the file names for a binding. Without one, the binding uses the binder on the class path. */
function findBinderName(binding: string, values: ValuesByKey): string | undefined {
  return (
    values.get(`spring.cloud.stream.bindings.${binding}.binder`) ??
    values.get('spring.cloud.stream.default-binder') ??
    values.get('spring.cloud.stream.defaultBinder')
  )
}

function usesKafkaBinder(binding: string, values: ValuesByKey): boolean {
  const binder = findBinderName(binding, values)
  if (binder === undefined) return true
  const type = values.get(`spring.cloud.stream.binders.${binder}.type`) ?? binder
  return type === 'kafka'
}

/** Returns the client that a name such as `orders-out-0` or `input` shows, or else the property below that name. */
function findClient(binding: string, property: string): 'producer' | 'consumer' | undefined {
  if (/-out-\d+$|^output$/.test(binding)) return 'producer'
  if (/-in-\d+$|^input$/.test(binding)) return 'consumer'
  return property === 'producer' || property === 'consumer' ? property : undefined
}
