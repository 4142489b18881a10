// Has what the readers of all frameworks share: they sort prefixed settings into the Kafka clients that get them.
//
// A framework takes Kafka's settings under several prefixes, of which the more specific one wins. Each prefix is a layer.
// Quarkus, for example, has these:
//
//   kafka.request.timeout.ms=10000                           for all clients
//   mp.messaging.outgoing.orders.request.timeout.ms=5000     for the producer of the channel `orders`
//
// `placeInLayer` turns both lines into pairs with the key request.timeout.ms, and gives the second a higher priority.
// `buildClientGroups` then makes a group for the producer of `orders`, which has both pairs.
//
// There are two kinds of name here. The `component` is the kind of client, such as `producer`, or `clients` for all
// kinds. The `unit` is one particular client of that kind, such as `orders`.

import type { ConfigComponent } from '../../../base/kafka/verdicts/types.ts'
import { groupNamed, type PairGroup } from '../components.ts'
import { type Fact, type FrameworkId, shown } from '../context.ts'
import {
  findComponentInName,
  findKeyByLooseName,
  hasKey,
  intendedKey,
  isChecked,
  isJavaClientKey,
  isKafkaKey,
  isPrivateKey,
} from '../keys.ts'
import type { Pair } from '../pair.ts'
import { type FileReading, MAX_GROUPS } from '../settings.ts'

/** A pair without its prefix. Its `unit` names one of several clients of a kind, such as a channel or a binding. */
export type PlacedPair = Pair & { readonly unit?: string | undefined }

/** The clients that a framework's reader has found. `rest` has the pairs that it leaves to the other readers. */
export type FrameworkResult = { readonly groups: readonly PairGroup[]; readonly rest: readonly Pair[] }

type ClientRules = {
  readonly framework: Fact<FrameworkId>
  /** The clients that exist even without a setting. */
  readonly always?: readonly ConfigComponent[]
  /** The line that stands for such a client, if there is no setting at all. */
  readonly origin?: Pair
  /** Returns whether the settings of the unit `outer` also apply to `unit`. */
  readonly contains?: (outer: string, unit: string, client: ConfigComponent) => boolean
}

/** Each layer has this much more priority than the one before it. That leaves room for the priorities within a layer. */
export const LAYER_PRIORITY = 10

/**
 * Returns the pair with Kafka's name for its key, as the last matching layer reads it. The list is empty if none matches.
 * A layer is a pattern that captures `key`, and optionally `client` and `unit`. Without `client`, the component is
 * `clients`, which means every client that has the setting.
 */
export function placeInLayer(pair: Pair, layers: readonly RegExp[]): PlacedPair[] {
  const layerIndex = layers.findLastIndex((layer) => layer.test(pair.key))
  if (layerIndex < 0) return []
  const { key, client = '', unit } = layers[layerIndex].exec(pair.key)?.groups ?? {}
  // Quarkus calls its consumers `incoming` and its producers `outgoing`.
  const clientName = client.replace('incoming', 'consumer').replace('outgoing', 'producer')
  const component = findComponentInName(clientName) ?? 'clients'
  return [{ ...pair, key, unit, component, priority: layerIndex * LAYER_PRIORITY + (pair.priority ?? 0) }]
}

/** Returns a group for each unit, and before those one for each other kind of client that is configured or always exists. */
export function buildClientGroups(pairs: readonly PlacedPair[], reading: FileReading, rules: ClientRules): PairGroup[] {
  const { framework, always = [] } = rules
  const settings = pairs.filter(({ key }) => reading.isSetting(key))
  const unitGroups = buildUnitGroups(pairs, settings, rules)

  // Settings outside the units make groups of their own if they name a client, or if no client is known otherwise.
  const sharedSettings = settings.filter(({ unit }) => unit === undefined)
  const namesClient = sharedSettings.some(({ component }) => component !== 'clients')
  const knowsNoClient = unitGroups.length === 0 && always.length === 0
  const needsSharedGroups = sharedSettings.length > 0 && (namesClient || knowsNoClient)
  const sharedGroups = needsSharedGroups ? groupNamed(sharedSettings, reading.options.component) : []

  // A general group stands for a kind of client as a whole. It is dropped at the end if that kind has units, because
  // each of their groups has the shared settings too.
  const generalGroups: PairGroup[] = sharedGroups.map((group) => ({ ...group, framework }))
  for (const component of always) {
    if (hasGroupFor(component, sharedGroups)) continue
    generalGroups.push(buildGroup({ component, origin: pairs[0] ?? rules.origin }, settings, rules))
  }
  return [...generalGroups.filter(({ component }) => !hasGroupFor(component, unitGroups)), ...unitGroups]
}

function hasGroupFor(component: ConfigComponent, groups: readonly PairGroup[]): boolean {
  return groups.some((group) => group.component === component)
}

/** Returns a group for each unit that any of the pairs mentions, even if that pair is no setting of Kafka. */
function buildUnitGroups(
  pairs: readonly PlacedPair[],
  settings: readonly PlacedPair[],
  rules: ClientRules,
): PairGroup[] {
  const lastPairByUnit = new Map<string, PlacedPair>()
  for (const pair of pairs) {
    if (pair.unit) lastPairByUnit.set(`${pair.component} ${pair.unit}`, pair)
  }
  // One group more than the limit lets the caller notice that there are too many.
  const origins = [...lastPairByUnit.values()].slice(0, MAX_GROUPS + 1)
  const groups: PairGroup[] = []
  for (const origin of origins) {
    const { component, unit } = origin
    if (component && component !== 'clients') groups.push(buildGroup({ component, origin, unit }, settings, rules))
  }
  return groups
}

/** Returns the group of one client, with all the settings that reach it. */
function buildGroup(
  { component, origin, unit }: Pick<PairGroup, 'component' | 'origin' | 'unit'>,
  settings: readonly PlacedPair[],
  { framework, contains }: ClientRules,
): PairGroup {
  const reachesUnit = (setting: PlacedPair): boolean => {
    if (!setting.unit || setting.unit === unit) return true
    if (!unit || !contains) return false
    return contains(setting.unit, unit, component)
  }
  return {
    component,
    origin,
    unit,
    framework,
    identified: { basis: 'file', evidence: framework.evidence },
    pairs: settings.filter((setting) => reachesUnit(setting) && reachesClient(setting, component)),
  }
}

/** Returns whether this kind of client gets a setting. A name that Kafka lacks goes to all, so that a typo is reported. */
function reachesClient({ component, key }: Pair, client: ConfigComponent): boolean {
  if (component !== 'clients') return component === client
  const correctedKey = intendedKey(key) ?? key
  return hasKey(client, correctedKey) || !isKafkaKey(correctedKey)
}

/** Returns the framework with its evidence for the user. `sign` completes the sentence `Line 3 has …`. */
export function citeFramework(framework: FrameworkId, { line }: Pick<Pair, 'line'>, sign: string): Fact<FrameworkId> {
  return shown(framework, `Line ${line} has ${sign}.`)
}

/**
 * Returns the client's setting that a name stands for, such as linger.ms for `lingerMs`. IDs and addresses do not
 * count, because applications often read them. Nor does timeout.ms, which any name `timeout` would match.
 */
export function clientKeyNamed(name: string): string | undefined {
  const key = findKeyByLooseName(name)
  if (!key || key === 'timeout.ms' || isPrivateKey(key)) return undefined
  return isChecked(key) && isJavaClientKey(key) ? key : undefined
}

/**
 * Marks a setting as ignored if the framework replaces it by another value. `fixedValues` has the framework's own values,
 * and undefined for any that it computes.
 */
export function ignoreIfFixed(
  pair: PlacedPair,
  fixedValues: ReadonlyMap<string, string | undefined>,
  frameworkName: string,
): PlacedPair {
  if (!fixedValues.has(pair.key)) return pair
  const fixedValue = fixedValues.get(pair.key)
  if (fixedValue === undefined) return { ...pair, ignored: { says: `${frameworkName} sets ${pair.key} itself.` } }
  // A value that is not in the file may be the same.
  const mayBeSame = pair.value === undefined || pair.value.trim().toLowerCase() === fixedValue
  if (mayBeSame) return pair
  return { ...pair, ignored: { says: `${frameworkName} sets ${pair.key}=${fixedValue} itself.` } }
}
