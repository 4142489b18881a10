// Gives the settings of configuration files to all variants of a system, and accounts for those that it cannot use.

import { mayHaveRole } from '../../../../analysis/doctor/cluster.ts'
import type { Configured } from '../../../../analysis/doctor/configured.ts'
import { isChecked } from '../../../../analysis/doctor/input/keys.ts'
import { simulatedValueOf } from '../../../../analysis/doctor/trial.ts'
import { formatList } from '../../../../base/core/text/grammar.ts'
import { settingInAnyRelease, settingKeysIn } from '../../../../base/kafka/settings/form.ts'
import { ASSIGNOR_KEY, settingOf, simulatedAssignorOf } from '../../../../base/kafka/settings/settings.ts'
import type { Value } from '../../../../base/kafka/settings/types.ts'
import { definitionOf } from '../../../../base/kafka/verdicts/definitions.ts'
import { rejectionsOf } from '../../../../base/kafka/verdicts/verdict.ts'
import { MAX_UNSIMULATED } from '../../../../base/scenario/declared/optional.ts'
import { resetSetting, setSetting } from '../../../../base/scenario/edit/edit.ts'
import { keyInSection } from '../../../../base/scenario/file/placedSettings.ts'
import { asSimulatedChoice, ownersOf } from '../../../../base/scenario/file/settingSections.ts'
import { parse } from '../../../../base/scenario/parse/parse.ts'
import { settingProblem } from '../../../../base/scenario/parse/settingValues.ts'
import type { Scenario } from '../../../../base/scenario/scenario.ts'
import { couldChangeOutcome } from '../../../../base/scenario/unsimulated.ts'
import { modeOf } from '../../behavior/releases.ts'
import { keys, unusedKeys } from '../../scenario/settingKeys.ts'
import { failoverOf, hasConsumers } from '../../scenario/types.ts'
import { OFFSETS_REPLICAS } from '../risks.ts'
import { type ReadFile, Remarks } from './remarks.ts'
import { clusterKeys, withCluster, withWorkload } from './servers.ts'
import { formatNames, type Source, sourcesOf } from './sources.ts'

/** With 1, no other consumer could take over. */
const ADDED_CONSUMERS = 2

const isSimulated = (key: string): boolean => settingKeysIn({ lab: 'failover' }).includes(key)

/** The key in the system. Undefined if the lab does not simulate the setting of this component. */
function storedKeyOf({ config }: Source, key: string): string | undefined {
  const stored = keyInSection(config.component, key, 'cluster')
  const roles: readonly string[] =
    config.component === 'broker'
      ? (['broker', 'controller'] as const).filter((role) => mayHaveRole(config, role))
      : [config.component]
  return isSimulated(stored) && ownersOf('cluster', stored).some((owner) => roles.includes(owner)) ? stored : undefined
}

/** Reports what the releases of all variants reject. Returns the keys that must be left out. */
function invalidKeysOf(system: Scenario, source: Source, remarks: Remarks): string[] {
  const { file, config } = source
  const [first, ...others] = system.variants.map(({ kafka }) => rejectionsOf({ ...config, kafka }))
  const common = first.filter(({ involved }) =>
    others.every((list) => list.some((each) => each.involved[0] === involved[0])),
  )
  for (const { involved, says } of common) {
    const what = `Kafka ${config.kafka} rejects ${involved[0] ?? 'these settings'}.`
    const matters = involved.some((key) => storedKeyOf(source, key) || key.endsWith('replication.factor'))
    if (matters) remarks.problem(file, what, says)
    else remarks.note(file, `${what} ${says}`)
  }
  return common.map(({ involved }) => involved[0])
}

/** Says why a setting has no place in the system. */
function noteUnplaced({ file, config, owner }: Source, key: string, remarks: Remarks): void {
  const value = config.given[key].trim()
  const definition = definitionOf(config.component, config.kafka, key)
  if (definition?.default === value || (key === OFFSETS_REPLICAS && Number(value) >= 3)) return
  if (!isSimulated(key)) return void remarks.unsimulated.push(key)
  const [home] = ownersOf('cluster', key)
  // A server has clients of its own, with the same names for their settings.
  if (definition && home === 'producer') return void remarks.unsimulated.push(`${key} of the ${owner}`)
  const what = `A ${owner} ignores ${key}, so the review does too.`
  const hint = `It is a setting of the ${home}. Put it below a line "# ${home}", or into a file of its own.`
  if (key === 'acks' && !/^(all|-1)$/i.test(value)) remarks.problem(file, what, hint)
  else remarks.note(file, `${what} ${hint}`)
  remarks.unused.push(key)
}

function noteUnresolved(source: Source, isGiven: (key: string) => boolean, remarks: Remarks): void {
  const { file, section, config } = source
  for (const key of section.unresolved ?? []) {
    const stored = storedKeyOf(source, key) ?? (clusterKeys[config.component]?.includes(key) ? key : undefined)
    if (stored && isGiven(stored)) continue
    const what = `The value of ${key} is not in the file.`
    if (key.endsWith('acks')) remarks.problem(file, what, 'Write the value in place of the placeholder.')
    else if (stored) remarks.note(file, `${what} The system keeps its own.`)
    if (stored) remarks.unused.push(stored)
    else if (section.hasComputed) remarks.unsimulated.push(key)
  }
}

type Placed = { readonly source: Source; readonly key: string; readonly value: Value }

/** The values by their keys in the system. */
function valuesOf(system: Scenario, sources: readonly Source[], remarks: Remarks): Map<string, Placed> {
  const values = new Map<string, Placed>()
  for (const source of sources) {
    const { file, config } = source
    const invalid = invalidKeysOf(system, source, remarks)
    for (const [key, text] of Object.entries(config.given)) {
      if (clusterKeys[config.component]?.includes(key)) continue
      const stored = storedKeyOf(source, key)
      const row = stored && settingInAnyRelease(stored, 'cluster')
      if (!row) {
        noteUnplaced(source, key, remarks)
        continue
      }
      const choice = key === ASSIGNOR_KEY ? simulatedAssignorOf(text) : asSimulatedChoice(key, text)
      const value = simulatedValueOf(row, choice)
      const problem = settingProblem(row, value, key)
      const earlier = values.get(stored)
      if (invalid.includes(key) || problem) {
        if (problem && !invalid.includes(key)) remarks.problem(file, `${key}: ${problem.what}`, problem.hint)
        remarks.unused.push(stored)
      } else if (!earlier) values.set(stored, { source, key, value })
      else if (earlier.value !== value)
        remarks.note(
          file,
          `${key}=${value} is not used. The ${earlier.source.owner} in ${earlier.source.file} has ${earlier.value}.`,
        )
    }
  }
  for (const source of sources) {
    // The broker's value does not tell that of a topic.
    const isGiven = (key: string): boolean => source.owner !== 'topic' && values.get(key)?.source.owner === 'topic'
    noteUnresolved(source, isGiven, remarks)
  }
  return values
}

function withValues(system: Scenario, values: ReadonlyMap<string, Placed>, remarks: Remarks): Scenario {
  let changed = system
  for (const [stored, { source, key, value }] of values) {
    for (const variant of system.variants.keys()) changed = setSetting(changed, variant, stored, value)
    const lacking = system.variants.filter(
      (variant) => !settingOf(variant.kafka, stored, 'cluster') || unusedKeys[modeOf(variant)].includes(stored),
    )
    for (const variant of lacking)
      remarks.note(source.file, `${key} has no effect in Kafka ${variant.kafka} with ${modeOf(variant)}.`)
    if (lacking.length < system.variants.length)
      remarks.applied.push({ file: source.file, component: source.owner, key, value: String(value) })
  }
  return changed
}

/** For files with a topic or a broker, but no minimum. A reader could take the system's own for theirs. */
function withOwnMinimum(system: Scenario, { file }: Source, remarks: Remarks): Scenario {
  const own = Number(system.variants[0].config.cluster?.[keys.minIsr] ?? 1)
  if (own === 1) return system
  const isPossible = own <= failoverOf(system).replicas
  const result = isPossible
    ? `The system keeps ${own}, but Kafka’s default is 1.`
    : `The system now has Kafka’s default of 1, because ${own} is more than its replicas.`
  remarks.note(file, `It does not set ${keys.minIsr}. ${result}`)
  return isPossible ? system : resetSetting(system, keys.minIsr)
}

/** The names that matter most come first, because a scenario keeps only a few. */
function withUnsimulated(system: Scenario, remarks: Remarks): Scenario {
  const nameOf = (text: string): string => text.split(' ')[0]
  const harmless = new Set(remarks.unsimulated.filter((text) => !couldChangeOutcome(nameOf(text))))
  const rankOf = (text: string): number =>
    /^(transactional\.id|isolation\.level|offsets\.topic\.rep|controlled\.shutdown)/.test(text)
      ? 0
      : isChecked(nameOf(text))
        ? 1
        : 2
  const others = remarks.unsimulated.filter((text) => !harmless.has(text)).sort((a, b) => rankOf(a) - rankOf(b))
  const all = [...new Set([...(system.unsimulated ?? []), ...remarks.unused, ...others])]
  if (all.length > MAX_UNSIMULATED)
    remarks.notes.add(
      `The system lists only ${MAX_UNSIMULATED} settings that are not simulated. The others are ${formatList(all.slice(MAX_UNSIMULATED))}.`,
    )
  if (harmless.size > 0) remarks.notes.add(`Not used: ${formatNames([...harmless])}.`)
  return all.length > 0 ? { ...system, unsimulated: all.slice(0, MAX_UNSIMULATED) } : system
}

/** The files must have been read for the release of the first variant. */
export function withReadFiles(given: Scenario, files: readonly ReadFile[], remarks = new Remarks()): Configured {
  const sources = sourcesOf(files, given.variants[0].kafka, remarks)
  const values = valuesOf(given, sources, remarks)
  let system = withValues(withCluster(given, sources, remarks), values, remarks)
  const consumer = sources.find(({ owner }) => owner === 'consumer')
  if (consumer && !hasConsumers(system)) {
    system = withWorkload(system, { consumers: ADDED_CONSUMERS })
    remarks.note(consumer.file, `The system had no consumers, so it now has ${ADDED_CONSUMERS}.`)
  }
  const storage = sources.find(({ owner }) => owner === 'topic' || owner === 'broker')
  if (storage && !values.has(keys.minIsr)) system = withOwnMinimum(system, storage, remarks)
  const parsed = parse(withUnsimulated(system, remarks))
  const { applied, notes, problems } = remarks
  return 'scenario' in parsed
    ? { system: parsed.scenario, applied, notes: [...notes], problems }
    : { system: given, applied: [], notes: [...notes], problems: [...problems, ...parsed.problems] }
}
