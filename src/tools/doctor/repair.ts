// Turns what Kafka rejects in a configuration into findings, and changes the configuration until Kafka accepts it.
//
// The other checks can only simulate a configuration that starts. So we take one rejection at a time, apply the best
// change that removes it, and ask again. For example, Kafka rejects request.timeout.ms=60s, so the first step makes it
// 60000. That can uncover a conflict with delivery.timeout.ms=40000, which a second step repairs. Each step becomes a
// finding. It offers its changes as a fix, unless there is an objection: a sentence on why they may not be right.

import { code, type RichText, type TextPiece } from '../../base/core/text/richText.ts'
import { PROTOCOL_KEY } from '../../base/kafka/settings/groupProtocol.ts'
import { releasesOf } from '../../base/kafka/verdicts/definitions.ts'
import { isOtherKafkaKey } from '../../base/kafka/verdicts/names.ts'
import type { Rejection } from '../../base/kafka/verdicts/types.ts'
import { rejectionsOf, verdictOf } from '../../base/kafka/verdicts/verdict.ts'
import { compareVersions } from '../../base/kafka/versions.ts'
import type { Configuration, Finding, SettingChange } from './check.ts'
import { brokerFor } from './cluster.ts'
import { describeSources, isSetByFile } from './frameworkDefaults.ts'
import { keepNeededKeys } from './guessedKeys.ts'
import { isProtected } from './harm.ts'
import { isAboutOneValue, problemOf, rejectionTexts } from './rejectionTexts.ts'
import { repairCandidates } from './repairCandidates.ts'
import { settingIn } from './sentences.ts'
import { objectionTo, withChanges } from './trial.ts'

/** A finding for each rejection, in Kafka's order, and the configuration with all their fixes. */
export type Repair = { readonly config: Configuration; readonly findings: readonly Finding[] }

/** The changes of one fix. A change without a value removes its key. */
type Changes = readonly SettingChange[]

type RepairStep = {
  /** The configuration with the changes of the earlier steps. */
  readonly config: Configuration
  readonly rejection: Rejection
  /** Empty if nothing helps. */
  readonly changes: Changes
}

// The `shape` of a rejection is its kind, as our recordings of Kafka name it.
const SHAPES_THAT_NEED_AUTHOR = ['address', 'roles', 'missing', 'form']
const DELIVERY_TOO_SHORT = 'X2'
const IDEMPOTENCE_CONFLICT = 'X6'

/** Matches the settings that decide which records are kept or read, such as `acks`. Their defaults are no safe guess. */
const KEY_ABOUT_RECORDS =
  /acks|idempotence|unclean|insync|min\.isr|replication\.factor|retention|compaction|cleanup|flush|timestamp|isolation|auto\.commit$|offset\.reset/

/** Returns the repaired configuration with a finding for each step. It does not use any of `excludedFixes`. */
export function repair(givenConfig: Configuration, excludedFixes: readonly Changes[] = []): Repair {
  const steps: RepairStep[] = []
  let config = givenConfig
  let rejection = findNextRejection(config, steps)
  while (rejection) {
    const changes = chooseChanges(config, rejection, excludedFixes)
    steps.push({ config, rejection, changes })
    config = withChanges(config, changes)
    rejection = findNextRejection(config, steps)
  }
  const isOnlyStep = steps.length === 1
  return { config, findings: steps.map((step) => toFinding(step, config, isOnlyStep)) }
}

/** Returns the first rejection that has had no step yet. Each gets only one, even if that could not remove it. */
function findNextRejection(config: Configuration, steps: readonly RepairStep[]): Rejection | undefined {
  const handledIds = new Set(steps.map(({ rejection }) => identify(rejection)))
  return rejectionsOf(config).find((rejection) => !handledIds.has(identify(rejection)))
}

/** Returns a text that is the same for a rejection before and after a change of the values. */
function identify({ shape, involved }: Rejection): string {
  return `${shape} ${involved.join()}`
}

/** Returns the best changes that remove a rejection, or an empty list. */
function chooseChanges(config: Configuration, rejection: Rejection, excludedFixes: readonly Changes[]): Changes {
  let candidates = repairCandidates(config, rejection)
  // The application may read a key of the file itself, and fail without it. So each fix for a conflict is first tried
  // in a form that writes the default value of such a key instead of removing it.
  if (!isAboutOneValue(rejection))
    candidates = candidates.flatMap((changes) => [keepNeededKeys(config, changes), changes])

  const excludedTexts = new Set(excludedFixes.map((changes) => JSON.stringify(changes)))
  const presentIds = new Set(rejectionsOf(config).map(identify))
  const helpfulCandidates = candidates
    .filter((changes) => !excludedTexts.has(JSON.stringify(changes)))
    .filter((changes) => removesRejection({ config, rejection, changes }, presentIds))
  const firstCandidate = helpfulCandidates[0] ?? []

  // For an invalid value or a misspelled name, the first candidate is what the author meant. It is taken even if there
  // is an objection to it, because the next one, a removal, is no better. For a conflict, a harmless candidate wins.
  if (isAboutOneValue(rejection) || rejection.shape === 'name-unknown') return firstCandidate
  return helpfulCandidates.find((changes) => !findObjection({ config, rejection, changes })) ?? firstCandidate
}

/** Returns whether a step helps. `presentIds` identify the rejections before it. */
function removesRejection({ config, rejection, changes }: RepairStep, presentIds: ReadonlySet<string>): boolean {
  for (const remaining of rejectionsOf(withChanges(config, changes))) {
    if (identify(remaining) === identify(rejection)) return false
    if (presentIds.has(identify(remaining))) continue
    // This rejection is new. A conflict is acceptable, because a later step repairs it. But the change must not be an
    // invalid value itself. And a fix for two settings in the wrong order (`ordering`) must not just move the conflict.
    if (isAboutOneValue(remaining) || rejection.shape === 'ordering') return false
  }
  return true
}

/** Returns why the changes of a step are not offered to the user, if they are not. The later checks still use them. */
function findObjection({ config, rejection, changes }: RepairStep): string | undefined {
  if (needsAuthor(rejection)) return 'The right value depends on your cluster.'
  const onlyRemoves = changes.every(({ value }) => value === undefined)
  const changeAboutRecords = changes.find(({ key }) => KEY_ABOUT_RECORDS.test(key))
  if (onlyRemoves && changeAboutRecords) {
    return `The intended value of ${changeAboutRecords.key} is not clear, and its default may be less safe.`
  }
  return objectionTo(config, changes)
}

/** Returns whether only the author of the file knows the right value, as for an address, an ID or a role. */
function needsAuthor({ shape, involved }: Rejection): boolean {
  return SHAPES_THAT_NEED_AUTHOR.includes(shape) || isProtected(involved[0] ?? '')
}

/**
 * Returns the finding for a step. It has either a `fix` with its effect in `withFix`, or the objection in `noFix`, or
 * neither.
 */
function toFinding(step: RepairStep, repairedConfig: Configuration, isOnlyStep: boolean): Finding {
  const { rejection } = step
  const finding: Finding = {
    ...rejectionTexts(rejection),
    problem: nameProblem(step),
    severity: 'broken',
    keys: rejection.involved,
    sentence: describeRejection(step),
  }
  const changes = step.changes.map((change) => withFinalValue(change, repairedConfig))
  const objection = findObjection({ ...step, changes })
  if (objection) return { ...finding, noFix: objection }
  if (changes.length === 0) return finding

  const effect = isOnlyStep ? 'accepts the configuration' : 'no longer reports this error'
  const withFix = [
    `With this change, Kafka ${repairedConfig.kafka} ${effect}.`,
    ...describeBrokerSession(repairedConfig, changes),
    ...describeNeededRelease(repairedConfig, changes),
  ]
  return { ...finding, fix: { changes, verifiedBy: 'verdict' }, withFix }
}

/** Returns a change with the value that its setting has after all steps, because a later step may change it again. */
function withFinalValue({ key, value }: SettingChange, repairedConfig: Configuration): SettingChange {
  const isStillSet = value !== undefined && key in repairedConfig.given
  if (isSetByFile(repairedConfig, key) || isStillSet) return { key, value: repairedConfig.given[key] }
  return { key }
}

function nameProblem(step: RepairStep): string {
  const key = findRejectedKey(step)
  if (hasCommentInValue(step)) return `The comment after ${key} is read as part of its value`
  return problemOf(step.rejection, key)
}

/** Returns the setting to blame. One that the file sets comes before a default of its framework. */
function findRejectedKey({ config, rejection }: RepairStep): string | undefined {
  const keyInFile = rejection.involved.find((key) => isSetByFile(config, key))
  return keyInFile ?? rejection.involved.find((key) => key in config.given)
}

function hasCommentInValue(step: RepairStep): boolean {
  const key = findRejectedKey(step)
  return key !== undefined && step.config.given[key].includes('#')
}

/** Returns sentences that start like "linger.ms=5s fails with ConfigException." */
function describeRejection(step: RepairStep): RichText {
  const { config, rejection } = step
  // At the stage `timer`, the program has already started, and fails only when it first uses the value.
  const fails = rejection.stage === 'timer' ? 'is accepted, but fails later' : 'fails'
  // `saysOfValue` is the reason without the name of the first setting.
  const startsWithFirstKey = findRejectedKey(step) === rejection.involved[0]
  const reason = startsWithFirstKey && rejection.saysOfValue ? rejection.saysOfValue : rejection.says
  const commentHint = hasCommentInValue(step)
    ? ' A properties file does not allow a comment after a value. Put the comment on its own line.'
    : ''
  return [
    nameRejectedSetting(step),
    ` ${fails} with ${rejection.exception.at(-1)}. ${reason}${commentHint}${describeLastAcceptingRelease(step)}`,
    ...describeSources(config, rejection.involved),
  ]
}

function nameRejectedSetting(step: RepairStep): TextPiece {
  const { config, rejection } = step
  const key = findRejectedKey(step)
  if (key === undefined) return 'This configuration'
  if (needsAuthor(rejection) || rejection.shape === 'name-unknown') return code(key)
  return code(`${key}=${config.given[key]}`)
}

/** Names the last release that accepts the value, if a change of Kafka's defaults causes the conflict. Otherwise returns ''. */
function describeLastAcceptingRelease({ config, rejection }: RepairStep): string {
  if (rejection.shape !== DELIVERY_TOO_SHORT && rejection.shape !== IDEMPOTENCE_CONFLICT) return ''
  const [key] = rejection.involved
  const acceptsKey = (kafka: string): boolean =>
    rejectionsOf({ ...config, kafka }).every(({ involved }) => involved[0] !== key)
  const olderReleases = releasesOf(config.component).filter((kafka) => compareVersions(kafka, config.kafka) < 0)
  const lastRelease = olderReleases.findLast(acceptsKey)
  if (lastRelease === undefined) return ''

  // A release that does not have one of the settings only ignores it.
  const unknownKeys = verdictOf({ ...config, kafka: lastRelease }).unknown
  const lacksSetting = ['enable.idempotence', ...rejection.involved].some((name) => unknownKeys.includes(name))
  return lacksSetting ? '' : ` The older Kafka ${lastRelease} still accepts this value.`
}

/** Names the release that a fix needs, because a topic is rejected for a name that its release does not have yet. */
function describeNeededRelease({ component }: Configuration, changes: Changes): RichText {
  if (component !== 'topic') return []
  const additions = changes.filter(({ key, value }) => value !== undefined && isOtherKafkaKey(component, key))
  if (additions.length === 0) return []
  const releases = releasesOf(component)
  const firstIndex = releases.findIndex((kafka) => additions.every(({ key }) => isOtherKafkaKey(component, key, kafka)))
  return firstIndex > 0 ? [` This fix needs Kafka ${releases[firstIndex]} or later.`] : []
}

/** With the consumer protocol (KIP-848), says that a session timeout that a fix removes is replaced by that of the broker. */
function describeBrokerSession(config: Configuration, changes: Changes): RichText {
  const removesSession = changes.some(({ key, value }) => key === 'session.timeout.ms' && value === undefined)
  const usesConsumerProtocol = config.given[PROTOCOL_KEY]?.trim().toLowerCase() === 'consumer'
  if (!removesSession || !usesConsumerProtocol) return []
  const broker = { ...config, ...brokerFor(config) }
  return [' The session timeout is then the broker’s ', settingIn(broker, 'group.consumer.session.timeout.ms'), '.']
}
