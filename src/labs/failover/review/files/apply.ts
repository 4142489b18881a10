// Gives the settings of configuration files to all variants of a system, and accounts for those that it cannot use.

import { isChecked, isPrivateKey } from '../../../../analysis/doctor/input/keys.ts'
import { keepsPolling } from '../../../../analysis/doctor/input/types.ts'
import { simulatedValueOf } from '../../../../analysis/doctor/trial.ts'
import { realKeyOf } from '../../../../analysis/results/applied.ts'
import type { ConfiguredSystem } from '../../../../analysis/review/configured.ts'
import { javaEquivalents } from '../../../../base/kafka/settings/librdkafkaKeys.ts'
import { ASSIGNOR_KEY, settingOf, simulatedAssignorOf } from '../../../../base/kafka/settings/settings.ts'
import type { Value } from '../../../../base/kafka/settings/types.ts'
import { definitionOf } from '../../../../base/kafka/verdicts/definitions.ts'
import { rejectionsOf } from '../../../../base/kafka/verdicts/verdict.ts'
import { resetSetting, setSetting } from '../../../../base/scenario/edit/edit.ts'
import { type Open, withOpenSettings } from '../../../../base/scenario/edit/openSettings.ts'
import { type Account, controllerSetsMinIsr, isOwnSession, isUsed } from '../../../../base/scenario/file/accounts.ts'
import { asSimulatedChoice, ownersOf } from '../../../../base/scenario/file/settingSections.ts'
import { inputOf } from '../../../../base/scenario/inputs/inputs.ts'
import { ignoredSetting } from '../../../../base/scenario/openRules.ts'
import { parse } from '../../../../base/scenario/parse/parse.ts'
import { settingProblem } from '../../../../base/scenario/parse/settingValues.ts'
import type { Scenario } from '../../../../base/scenario/scenario.ts'
import { isRealSetting } from '../../../../base/scenario/unsimulated.ts'
import { keys, unusedKeys } from '../../../../simulation/cluster/input/settingKeys.ts'
import { modeOf } from '../../behavior/releases.ts'
import { failoverOf, hasConsumers } from '../../scenario/types.ts'
import { canRead, withClientsOf } from './clients.ts'
import { withExpressValues } from './express.ts'
import { accountOfKey, accountsOf, type FileSetting, rowOf, settingIn } from './fileSettings.ts'
import { refusedKeysOf, writtenKeyOf } from './librdkafka.ts'
import { withRacksOfFiles } from './racks.ts'
import { type ReadFile, Remarks } from './remarks.ts'
import { clusterKeys, isOnlyBroker, withCluster, withWorkload } from './servers.ts'
import { formatNames, type Source, sourcesOf } from './sources.ts'
import { withTargets } from './targets.ts'

/** With 1, no other consumer could take over. */
const ADDED_CONSUMERS = 2

/** The simulated settings with which the client does not start. brokenFindings.ts has the reasons. */
function refusedByLibrdkafka(source: Source, remarks: Remarks): string[] {
  return refusedKeysOf(source.config.component, source.config.given).filter((key) => {
    const account = accountOfKey(source, key)
    if (isUsed(account)) remarks.open.push({ key: account.fate === 'applied' ? account.key : key, reason: 'rejected' })
    return isUsed(account)
  })
}

/** Reports what the releases of all variants reject. Returns the keys that must be left out. */
function invalidKeysOf(system: Scenario, source: Source, remarks: Remarks): string[] {
  const { file, config, isLibrdkafka } = source
  if (isLibrdkafka) return refusedByLibrdkafka(source, remarks)
  const [first, ...others] = system.variants.map(({ kafka }) => rejectionsOf({ ...config, kafka }))
  const common = first.filter(
    ({ involved }) =>
      // A setting of another component is reported as misplaced.
      (source.owner !== 'topic' || accountOfKey(source, involved[0] ?? '').fate !== 'misplaced') &&
      others.every((list) => list.some((each) => each.involved[0] === involved[0])),
  )
  for (const { involved, says } of common) {
    const what = `Kafka ${config.kafka} rejects ${involved[0] ?? 'these settings'}.`
    if (involved.some((key) => isUsed(accountOfKey(source, key)) || key.endsWith('replication.factor'))) {
      remarks.problem(file, what, says)
      remarks.open.push({ key: accountOfKey(source, involved[0]).key, reason: 'rejected' })
    } else remarks.note(file, `${what} ${says}`)
  }
  return common.map(({ involved }) => involved[0])
}

/** A Java client ignores the names of other clients. Each is open, unless the Java setting is there too. */
function foreignKeysOf({ file, config, isLibrdkafka }: Source, remarks: Remarks): string[] {
  return Object.keys(isLibrdkafka ? {} : config.given).filter((key) => {
    const java = javaEquivalents.get(key)
    if (!java || definitionOf(config.component, config.kafka, key)) return false
    remarks.note(file, `The Java clients ignore ${key}. Their setting is ${java}.`)
    remarks.misplaced.push(ignoredSetting(java))
    return true
  })
}

/** Kafka ignores it too, unless the file was read as that of another process than it is. */
function noteMisplaced(account: Account<FileSetting>, remarks: Remarks): void {
  const { key, given } = account
  const { source, value } = given
  const { file, config, owner } = source
  const [home] = ownersOf('cluster', key)
  // A server has clients of its own, with the same names for their settings.
  if (home === 'producer' && definitionOf(config.component, config.kafka, key))
    return void remarks.harmless.add(`${key} of the ${owner}`)
  const what = isOwnSession(account, 'cluster')
    ? `On a broker, ${key} does not set the session.`
    : `A ${owner} ignores ${key}, so the review does too.`
  const hint = `It is a setting of the ${home}. Put it below a line "# ${home}", or into a file of its own.`
  if (key === 'acks' && !/^(all|-1)$/i.test(String(value))) remarks.problem(file, what, hint)
  else remarks.note(file, `${what} ${hint}`)
  const isOfController = isOnlyBroker(source) && ownersOf('cluster', key).includes('controller')
  remarks.misplaced.push(isOfController ? { key, reason: 'controller' } : ignoredSetting(key))
}

/** A name that Kafka does not have can be a secret whose `=` is missing. */
function publicNameOf({ key, source: { section, file } }: FileSetting): string {
  const line = section.entries.find((entry) => entry.key === key)?.line
  return isPrivateKey(key) && !isRealSetting(key) && !javaEquivalents.has(key) ? `line ${line ?? '?'} of ${file}` : key
}

function noteUnresolved(source: Source, isGiven: (key: string) => boolean, remarks: Remarks): void {
  const { file, section } = source
  for (const written of section.unresolved ?? []) {
    // The missing file is open as a whole (sources.ts).
    if (section.unseen?.includes(written)) continue
    const account = accountOfKey(source, written)
    if (isGiven(account.key) || !(isUsed(account) || account.fate === 'open')) continue
    const what = `The value of ${written} is not in the file.`
    if (written.endsWith('acks')) remarks.problem(file, what, 'Write the value in place of the placeholder.')
    else remarks.note(file, what)
    remarks.open.push(ignoredSetting(account.key))
  }
}

/** What a framework does that no setting of a plain consumer can express. */
function openOfFramework({ owner, section: { context } }: Source): Open[] {
  if (owner !== 'consumer') return []
  // StreamsConfig sets internal.leave.group.on.close=false.
  if (context.framework.value === 'streams') return [{ key: 'internal.leave.group.on.close', reason: 'staysInGroup' }]
  return keepsPolling(context) ? [{ key: 'max.poll.interval.ms', reason: 'keepsPolling' }] : []
}

/** Whether the system has this value anyway, so that it does not matter which process reads it. */
function isAsInSystem(system: Scenario, { key, value }: Account<FileSetting>): boolean {
  const own = inputOf(system, key === 'replication.factor' ? 'replicas' : key)?.get(system, 0)
  return own !== undefined && String(own) === String(value).trim()
}

type Placed = { readonly source: Source; readonly key: string; readonly value: Value }

/** The values by their keys in the system. */
function valuesOf(system: Scenario, sources: readonly Source[], remarks: Remarks): Map<string, Placed> {
  const { kafka } = system.variants[0]
  const settings = sources.flatMap((source) => {
    const skipped = [
      ...invalidKeysOf(system, source, remarks),
      ...foreignKeysOf(source, remarks),
      ...(clusterKeys[source.config.component] ?? []),
    ]
    // The reader drops a value that can be a secret. That must not look like an empty default.
    const isDropped = (key: string): boolean => !isChecked(key) && source.config.given[key] === ''
    return Object.entries(source.config.given).flatMap(([key, value]) =>
      skipped.includes(key) ? [] : settingIn(source, key, isDropped(key) ? '?' : value),
    )
  })
  // The first source counts.
  const accounts = accountsOf(settings.toReversed(), kafka).reverse()
  const values = new Map<string, Placed>()
  for (const account of accounts) {
    const { given, fate, key } = account
    const { source } = given
    const row = isUsed(account) && rowOf(system, account)
    if ((fate === 'misplaced' || fate === 'open') && isAsInSystem(system, account)) remarks.harmless.add(given.key)
    else if (fate === 'misplaced') noteMisplaced(account, remarks)
    else if (fate === 'open' && publicNameOf(given) === given.key) remarks.open.push(ignoredSetting(key, given.value))
    else if (fate === 'overridden') noteOverridden(account, accounts, remarks)
    else if (!row)
      remarks.harmless.add(
        publicNameOf(given.isLibrdkafka ? { ...given, key: writtenKeyOf(source.section, given.key) } : given),
      )
    else {
      const text = String(account.value)
      const value = row.allowsFraction
        ? Number(text)
        : simulatedValueOf(
            row,
            key === ASSIGNOR_KEY && !row.client ? simulatedAssignorOf(text) : asSimulatedChoice(key, text, row.client),
          )
      const problem = settingProblem(row, value, given.key)
      if (problem) {
        remarks.problem(source.file, `${given.key}: ${problem.what}`, problem.hint)
        remarks.open.push(ignoredSetting(key))
      } else values.set(key, { source, key: realKeyOf(key), value })
    }
  }
  for (const source of sources) {
    // The broker's value does not tell that of a topic.
    const isGiven = (key: string): boolean => source.owner !== 'topic' && values.get(key)?.source.owner === 'topic'
    noteUnresolved(source, isGiven, remarks)
    remarks.open.push(...openOfFramework(source))
  }
  remarks.open.push(...remarks.misplaced.filter(({ key }) => !values.has(key)))
  if (
    !failoverOf(system).keys &&
    settings.some(({ key, value }) => key.endsWith('cleanup.policy') && /compact/.test(String(value)))
  )
    remarks.open.push({ key: 'cleanup.policy', reason: 'withoutKeys' })
  const minimum = values.get(keys.minIsr)
  if (
    minimum &&
    Number(minimum.value) > 1 &&
    isOnlyBroker(minimum.source) &&
    system.variants.some((each) => controllerSetsMinIsr(each.kafka))
  )
    remarks.open.push({ key: keys.minIsr, reason: 'controller' })
  return values
}

/** Two servers with the same role that differ leave the value open, because the simulated ones are all equal. */
function noteOverridden(
  { given, key, value }: Account<FileSetting>,
  all: readonly Account<FileSetting>[],
  remarks: Remarks,
): void {
  const used = all.find((each) => isUsed(each) && each.key === key)
  if (!used || String(used.value) === String(value) || key === keys.offsetsMinIsr) return
  const { owner, file } = used.given.source
  remarks.note(
    given.source.file,
    `${given.key}=${value} is not used${owner === 'topic' ? ' for the topic' : ''}. The ${owner} in ${file} has ${used.value}.`,
  )
  if (owner === given.source.owner) remarks.open.push({ key, reason: 'differs', detail: owner })
}

function withValues(system: Scenario, values: ReadonlyMap<string, Placed>, remarks: Remarks): Scenario {
  let changed = system
  for (const [stored, { source, key, value }] of values) {
    const readers = system.variants.filter((variant) => canRead(variant, source))
    for (const variant of readers) changed = setSetting(changed, system.variants.indexOf(variant), stored, value)
    const lacking = readers.filter(
      (variant) => !settingOf(variant, stored, 'cluster') || unusedKeys[modeOf(variant)].includes(stored),
    )
    for (const variant of lacking)
      remarks.note(source.file, `${key} has no effect in Kafka ${variant.kafka} with ${modeOf(variant)}.`)
    if (lacking.length < readers.length && stored !== keys.offsetsMinIsr)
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

/** A system without a factor is assumed to fit its brokers. A broker's file without one shows that Kafka's default applies. */
function withDefaultOffsetsFactor(system: Scenario, sources: readonly Source[], remarks: Remarks): Scenario {
  const key = keys.offsetsReplicas
  const brokers = sources.filter(({ owner }) => owner === 'broker')
  const isSet = brokers.some(({ config, section }) => key in config.given || section.unresolved?.includes(key))
  if (brokers.length === 0 || isSet || !hasConsumers(system)) return system
  return system.variants.reduce((changed, { config }, variant) => {
    const factor = Number(inputOf(system, key)?.get(system, variant))
    if (config.cluster?.[key] !== undefined || factor <= system.world.nodes.length) return changed
    remarks.note(brokers[0].file, `It does not set ${key}, so Kafka’s default of ${factor} applies.`)
    return setSetting(changed, variant, key, factor)
  }, system)
}

/** The files must have been read for the release of the first variant. `omitted` are the sizes that nobody has stated. */
export function withReadFiles(
  given: Scenario,
  files: readonly ReadFile[],
  remarks = new Remarks(),
  omitted: readonly string[] = [],
): ConfiguredSystem {
  const sources = withExpressValues(sourcesOf(files, given.variants[0].kafka, remarks), remarks)
  const withOwnClients = withClientsOf(given, sources, remarks)
  const values = valuesOf(withOwnClients, sources, remarks)
  const cluster = withCluster(withOwnClients, sources, omitted, remarks)
  let system = withValues(withRacksOfFiles(cluster, files, sources, remarks), values, remarks)
  const consumer = sources.find(({ owner }) => owner === 'consumer')
  if (consumer && !hasConsumers(system)) {
    system = withWorkload(system, { consumers: ADDED_CONSUMERS })
    remarks.note(consumer.file, `The system had no consumers, so it now has ${ADDED_CONSUMERS}.`)
  }
  system = withTargets(withDefaultOffsetsFactor(system, sources, remarks), sources)
  const storage = sources.find(({ owner }) => owner === 'topic' || owner === 'broker')
  if (storage && !values.has(keys.minIsr)) system = withOwnMinimum(system, storage, remarks)
  const openKeys = remarks.open.map(({ key }) => key)
  const harmless = [...remarks.harmless].filter(
    (key) => !openKeys.includes(key) && !(key.startsWith('transaction') && openKeys.includes('transactional.id')),
  )
  if (harmless.length > 0) remarks.notes.add(`Without effect on these results: ${formatNames(harmless)}.`)
  const parsed = parse(withOpenSettings(system, remarks.open))
  const { applied, notes, problems } = remarks
  return 'scenario' in parsed
    ? { system: parsed.scenario, applied, notes: [...notes], problems }
    : { system: given, applied: [], notes: [...notes], problems: [...problems, ...parsed.problems] }
}
