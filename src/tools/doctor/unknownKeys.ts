// Explains the keys of a user's file that Kafka ignores: typos, and settings of another release, component or client. Kafka
// at most logs such a key, so the user believes that it applies. For `request.timeout.sm=5000`, the finding says:
//
//   Kafka 3.9 ignores request.timeout.sm. Did you mean request.timeout.ms? Its default of 30000 applies.
//
// Its fix moves the value to the intended key, unless that could do harm.

import { formatList } from '../../base/core/text/grammar.ts'
import { code } from '../../base/core/text/richText.ts'
import { definitionOf, recordedReleaseOf, releasesOf } from '../../base/kafka/verdicts/definitions.ts'
import { isOtherKafkaKey } from '../../base/kafka/verdicts/names.ts'
import { verdictOf } from '../../base/kafka/verdicts/verdict.ts'
import { compareVersions } from '../../base/kafka/versions.ts'
import type { CheckTexts, Configuration, Finding } from './check.ts'
import { definitionIn } from './definition.ts'
import { isSetByFile } from './frameworkDefaults.ts'
import { repair } from './repair.ts'
import { convertValueForKey, librdkafkaKeys, listComponentsWithKey, suggestedKey } from './suggestedKey.ts'
import { withChanges, withoutHarm } from './trial.ts'

export const unknownKeyTexts: CheckTexts = {
  id: 'M22',
  title: 'Names of settings',
  problem: 'Kafka does not know the name of a setting',
  rule: 'Clients and brokers ignore a setting that they do not know, and at most log it. Kafka rejects a topic configuration that has an unknown name.',
  source: 'AbstractConfig.logUnused; LogConfig.validateNames',
}

/** A fix, or in `noFix` the reason why there is none. `noRun` says why no simulation shows the finding. */
type FixOrReason = Pick<Finding, 'fix' | 'noFix' | 'noRun'>

const NO_RUN = 'Kafka ignores this setting, so there is nothing to simulate.'

/** Matches `request.timeout.ms` or `max.block.ms`. */
const TIMEOUT_KEY = /(timeout|block)\.ms$/
/** Matches `retention.ms` or `cleanup.policy`. */
const DELETING_KEY = /retention|cleanup/

/** Returns a finding for each ignored key that has an explanation, or a single one if all keys are known. */
export function unknownKeyFindings(config: Configuration): readonly Finding[] {
  const unknownKeys = verdictOf(config).unknown.filter((key) => isSetByFile(config, key))
  if (unknownKeys.length === 0) {
    return [
      { ...unknownKeyTexts, severity: 'fine', keys: [], sentence: ['Each setting that was read has a known name.'] },
    ]
  }
  return unknownKeys.map((key) => explainKey(config, key)).filter((finding) => finding !== undefined)
}

function explainKey(config: Configuration, key: string): Finding | undefined {
  const whereValid = describeWhereValid(config, key)
  const intendedKey = suggestedKey(config, key)
  // Serializers and other plugins have settings of their own.
  if (!whereValid && !intendedKey) return undefined

  // `isGuessed` means that the keys only look like Kafka's, as in an application's own file. The application then often
  // reads them, and passes each value on under the right name. So we cannot say that the key is ignored.
  if (config.isGuessed && intendedKey) {
    const sentence = [
      code(key),
      ' takes effect only if the application passes it on, for example as ',
      code(intendedKey),
      '.',
    ]
    return { ...unknownKeyTexts, severity: 'notable', keys: [key], sentence }
  }

  const defaultInForce = intendedKey && findDefaultInForce(config, intendedKey)
  const sentence = [`Kafka ${config.kafka} ignores `, code(key), whereValid ? ` here. ${whereValid}` : '.']
  if (intendedKey) sentence.push(' Did you mean ', code(intendedKey), '?')
  if (defaultInForce) sentence.push(` Its default of ${defaultInForce} applies.`)

  // A key that is valid nowhere is a typo. That is risky if the user now gets a default instead of the value they
  // wrote.
  const isTypo = !whereValid
  const isTypoWithEffect = isTypo && defaultInForce && defaultInForce !== config.given[key].trim()
  const severity = isTypoWithEffect ? 'risky' : 'notable'
  const title = `${key} has no effect`
  const fixOrReason = proposeFix(config, key, intendedKey)
  const finding: Finding = {
    ...unknownKeyTexts,
    title,
    problem: title,
    severity,
    keys: [key],
    sentence,
    ...fixOrReason,
  }
  // If the fix could do harm, this replaces it by the reason against it.
  return withoutHarm(finding, config)
}

/** Returns the default of the framework or else of Kafka, if the file does not set this key. */
function findDefaultInForce(config: Configuration, key: string): string | undefined {
  if (isSetByFile(config, key)) return undefined
  return config.given[key] ?? definitionOf(config.component, config.kafka, key)?.default
}

/** Returns a sentence on the releases, clients or components that have this key, or undefined if none has. */
function describeWhereValid(config: Configuration, key: string): string | undefined {
  const { component, kafka } = config
  const releasesWithKey = releasesOf(component).filter(
    (release) => definitionIn({ ...config, kafka: release }, key) || isOtherKafkaKey(component, key, release),
  )
  const release = recordedReleaseOf(kafka)
  const earlier = releasesWithKey.findLast((other) => compareVersions(other, release) < 0)
  const later = releasesWithKey.find((other) => compareVersions(other, release) >= 0)
  // A patch release can add a setting to several minor releases at once, so that those in between lack it.
  if (earlier && later) return `Kafka ${earlier} has it, and so does Kafka ${later}.`
  if (later) return `It was added in Kafka ${later}.`
  if (earlier) return `It was removed after Kafka ${earlier}.`
  if (librdkafkaKeys.has(key)) return 'It is a setting of clients that are built on librdkafka.'

  const owners = listComponentsWithKey(key)
  if (owners.length === 0) return undefined
  const sentence = `It is a setting of ${formatList(owners)}.`
  const isFileOfClient = component === 'producer' || component === 'consumer' || component === 'admin'
  const isKeyOfClient = owners.includes('producers') || owners.includes('consumers')
  return isFileOfClient && isKeyOfClient ? `${sentence} Keep it if those clients use this file too.` : sentence
}

/** Returns a fix that sets the intended key, with the changes that its value then needs. Only a useless line is removed. */
function proposeFix(config: Configuration, key: string, intendedKey: string | undefined): FixOrReason {
  const mayStayReason = 'Another program or release may read this line, and it does no harm here.'
  if (intendedKey === undefined) return declineFix(mayStayReason)
  // A change without a value removes its key.
  const removals = mayServeOthers(config, key) ? [] : [{ key }]
  // The file already has the right key too, so all that is left to do is to remove the wrong one.
  if (isSetByFile(config, intendedKey)) {
    if (removals.length === 0) return declineFix(mayStayReason)
    return { fix: { changes: removals, verifiedBy: 'verdict' }, noRun: NO_RUN }
  }

  if (DELETING_KEY.test(intendedKey)) return declineFix(`Once ${intendedKey} takes effect, Kafka may delete records.`)
  const value = convertValueForKey(config, key, intendedKey)
  if (value === undefined) return declineFix('The value may be a secret, so it is not shown in a fix.')
  // The key is real in another release or component of Kafka, where its value can have another meaning. So that value
  // must not shorten a timeout here.
  const isJavaKeyElsewhere = !librdkafkaKeys.has(key) && describeWhereValid(config, key)
  if (isJavaKeyElsewhere && shortensTimeout(config, intendedKey, value)) {
    return declineFix(`${intendedKey}=${value} would shorten a timeout, so we do not propose it.`)
  }

  // Once the value takes effect, Kafka may reject it unless other settings change too.
  const renaming = [...removals, { key: intendedKey, value }]
  const { config: repairedConfig, findings } = repair(withChanges(config, renaming))
  const keepsValue = repairedConfig.given[intendedKey] === value
  const isRepaired = keepsValue && verdictOf(repairedConfig).verdict !== 'rejected' && findings.every(({ fix }) => fix)
  if (!isRepaired) return declineFix(`Kafka rejects this configuration with ${intendedKey}=${value}.`)
  const repairs = findings.flatMap(({ fix }) => fix?.changes ?? [])
  return { fix: { changes: [...renaming, ...repairs], verifiedBy: 'verdict' } }
}

const declineFix = (reason: string): FixOrReason => ({ noFix: reason, noRun: NO_RUN })

/** Returns whether something else that reads the file may use the key. */
function mayServeOthers({ component, framework = 'none' }: Configuration, key: string): boolean {
  if (component === 'broker') return false
  // A framework has only Java clients.
  if (librdkafkaKeys.has(key)) return framework === 'none'
  return listComponentsWithKey(key).length > 0
}

/** Returns whether the key is a timeout, and the value is below its default. */
function shortensTimeout({ component, kafka }: Configuration, key: string, value: string): boolean {
  return TIMEOUT_KEY.test(key) && Number(value) < Number(definitionOf(component, kafka, key)?.default)
}
