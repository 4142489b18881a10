// Writes and reads the baseline in a link, so that whoever opens the link sees the same comparison of before and after.
// The baseline is the scenario before the user's edits. The view stores it under the key `was`, in one of two forms:
//
//   was=frozen.1                            a preset and its revision
//   was=latency:5+v2.request.timeout.ms:    the link parameters (params.ts) in which the baseline differs
//
// The second says that the latency was 5 ms, and that variant 2 did not set request.timeout.ms. A `+` is a link's space.
// Only the "values" of a scenario count: the seed, the length, the world and the variants.

import { memoize } from '../../core/memoize.ts'
import { toLibrdkafkaValue } from '../../kafka/settings/librdkafkaKeys.ts'
import { settingOf } from '../../kafka/settings/settings.ts'
import { configRejectionsOf } from '../configRejections.ts'
import { setNodeCount } from '../edit/edit.ts'
import { renameOutdatedVariants } from '../edit/variantNames.ts'
import { isOwnSystem } from '../findPreset.ts'
import { componentOf, labOf } from '../labs.ts'
import { limits } from '../limits.ts'
import { parse } from '../parse/parse.ts'
import type { Preset } from '../preset.ts'
import type { Scenario } from '../scenario.ts'
import { percentDecode } from './checksum.ts'
import { diffParams, type LinkParams, linkParamsOf, mergeParams } from './params.ts'
import { inputFromParams } from './readParams.ts'

/** Returns the text of `was` for the view of `scenario`, or undefined if it would be too long. */
export function writeBaselineText(baseline: Scenario, scenario: Scenario): string | undefined {
  const equalPreset = labOf(baseline).presets.find((preset) => diffValues(baseline, preset.scenario).size === 0)
  if (equalPreset) return formatPresetName(equalPreset)

  const differences = diffValues(withCurrentNames(baseline, scenario), scenario)
  const pieces = [...differences].map(([key, value]) => `${key}:${escapeValue(value)}`)
  const text = pieces.sort().join(' ')
  return text.length <= limits.wasLength ? text : undefined
}

/** Returns the baseline that the view names. Returns undefined if there is none, or if it cannot be read, run or compared. */
export function readLinkedBaseline({ view, ...scenario }: Scenario): Scenario | undefined {
  if (!view?.was || isOwnSystem(scenario)) return undefined
  const namedPreset = labOf(scenario).presets.find((preset) => formatPresetName(preset) === view.was)
  const baseline = namedPreset?.scenario ?? applyDifferences(scenario, view.was)
  if (!baseline || !isComparable(baseline, scenario)) return undefined
  // A variant cannot run if Kafka rejects its settings.
  const canRun = configRejectionsOf(baseline).length === 0
  return canRun ? baseline : undefined
}

/** Returns whether the results of two scenarios can be compared variant by variant. */
export const isComparable = (a: Scenario, b: Scenario): boolean =>
  a.lab === b.lab && a.world.workload.kind === b.world.workload.kind && a.variants.length === b.variants.length

/** Matches `v2.name`. */
const VARIANT_NAME_PARAM = /^v\d+\.name$/

/** Returns whether two scenarios differ in a value other than the name of a variant. */
export function differsInValues(a: Scenario, b: Scenario): boolean {
  const differentParams = [...diffValues(a, b).keys()]
  return differentParams.some((param) => !VARIANT_NAME_PARAM.test(param))
}

/** Returns a scenario with the values of another. Its title, steps and requirements stay. */
export function withValuesOf(scenario: Scenario, { seed, until, world, variants }: Scenario): Scenario {
  return { ...scenario, seed, until, world, variants }
}

/** Returns the link parameters of a scenario's values. */
const toValueParams = memoize(
  ({ v, lab, seed, until, world, variants }: Scenario): LinkParams =>
    linkParamsOf({ v, lab, title: '', seed, until, world, variants }),
)

/** Returns the parameters that turn the values of `scenario` into those of `baseline`. */
function diffValues(baseline: Scenario, scenario: Scenario): LinkParams {
  return diffParams(toValueParams(baseline), toValueParams(scenario))
}

const formatPresetName = ({ link, revision }: Preset): string => `${link}.${revision}`

/** Escapes `%` and white space, because a space separates the parameters: `zone A` becomes `zone%20A`. */
const escapeValue = (value: string): string => value.replace(/[%\s]/g, encodeURIComponent)

/**
 * Returns the baseline with the names that the hosts and variants have now. People rename their hosts before they share
 * a link, so the earlier names must not travel in it.
 */
function withCurrentNames(baseline: Scenario, scenario: Scenario): Scenario {
  // The baseline can have more hosts than the scenario has now. `setNodeCount` gives the missing ones default names.
  const nodeCount = Math.max(baseline.world.nodes.length, scenario.world.nodes.length)
  const currentNodes = setNodeCount(scenario, nodeCount).world.nodes
  const nodes = baseline.world.nodes.map((node, index) => ({ ...node, name: currentNodes[index].name }))
  const variants = baseline.variants.map((variant, index) => ({ ...variant, name: scenario.variants[index].name }))
  // A current name can be false for the baseline. It is then dropped, as after an edit.
  return renameOutdatedVariants(scenario, { ...baseline, world: { ...baseline.world, nodes }, variants })
}

/** Returns the scenario with the differences in a text such as `latency:5 seed:7`, or undefined if they are not valid. */
function applyDifferences(scenario: Scenario, text: string): Scenario | undefined {
  const differences = withLibrdkafkaKeys(parseDifferences(text), scenario)
  if (changesLabOrWorkload(differences, scenario)) return undefined

  const { input, unknownKeys } = inputFromParams(mergeParams(toValueParams(scenario), differences))
  // `targets` can make librdkafka the client of all variants. The parser keeps a variant's choice of Java only if it
  // overrides that, so it needs `targets`, although they are not among the values.
  const parsed = parse({ ...(input as object), targets: scenario.targets })
  if (!('scenario' in parsed) || unknownKeys.length > 0) return undefined
  return withValuesOf(scenario, parsed.scenario)
}

function parseDifferences(text: string): LinkParams {
  const differences = new Map<string, string>()
  for (const piece of text.split(' ')) {
    const [param, ...valueParts] = piece.split(':')
    differences.set(param, percentDecode(valueParts.join(':')))
  }
  return differences
}

/**
 * Returns whether the differences change the lab or the kind of workload. They must then not be parsed, because they can
 * lead to another lab, which the page has not loaded.
 */
function changesLabOrWorkload(differences: LinkParams, scenario: Scenario): boolean {
  if (differences.has('lab')) return true
  // The parameter starts with the kind of workload, as in `leader,2`.
  const newKind = differences.get('workload')?.split(',')[0]
  if (!newKind) return false
  return newKind !== toValueParams(scenario).get('workload')?.split(',')[0]
}

/**
 * Converts the differences in a link of version 1.4, which had Java's keys even for a librdkafka client. For example,
 * `v1.request.timeout.ms` becomes `v1.socket.timeout.ms`.
 */
function withLibrdkafkaKeys(differences: LinkParams, scenario: Scenario): LinkParams {
  return new Map([...differences].map(([param, text]) => convertJavaParam(param, text, differences, scenario)))
}

/** Splits `v2.linger.ms` into `v2.`, `2` and `linger.ms`. */
const VARIANT_PARAM = /^(v(\d+)\.)(.*)$/

/** Returns one difference with the key and unit of its variant's client. It is unchanged unless it is a Java setting. */
function convertJavaParam(
  param: string,
  text: string,
  differences: LinkParams,
  scenario: Scenario,
): [param: string, text: string] {
  const match = VARIANT_PARAM.exec(param)
  if (!match) return [param, text]
  const [, prefix, variantNumber, javaKey] = match
  const variant = scenario.variants[Number(variantNumber) - 1]
  const component = componentOf(scenario.world.workload)
  // A variant without `clients` runs Java. Given a release, `settingOf` looks up Java's setting. Given a variant, as below,
  // it looks up the matching setting of that variant's client.
  if (!variant?.clients || !settingOf(variant.kafka, javaKey, component)) return [param, text]

  // If the baseline had another client or release, the differences already have the keys of that one.
  const changesClient = [...differences.keys()].some((other) => other.startsWith(`${prefix}clients.`))
  if (changesClient || differences.has(`${prefix}kafka`)) return [param, text]

  const clientKey = settingOf(variant, javaKey, component)?.key
  // A scenario "parks" a setting that its client lacks: the value is kept, but has no effect.
  if (clientKey === undefined) return [`${prefix}parked.${javaKey}`, text]
  // An empty text means that the baseline did not set it, so there is no value to convert.
  if (clientKey === javaKey || text === '') return [prefix + clientKey, text]
  return [prefix + clientKey, String(toLibrdkafkaValue(javaKey, Number(text)))]
}
