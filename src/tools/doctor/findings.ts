// Runs the checks on the settings of one client or broker, and ranks their findings.
//
// Each lab has a doctor, which provides its checks. A check asks one question, such as whether the delivery timeout
// leaves time for a retry, and may run scenarios to answer it.

import { formatCount } from '../../base/core/text/grammar.ts'
import { isSettledDefault } from '../../base/kafka/settings/restoredDefaults.ts'
import type { Experiment } from '../../base/runs/trial.ts'
import {
  type Check,
  type CheckResult,
  type CheckRunner,
  type Configuration,
  type Finding,
  type FindingSeverity,
  isAtLeast,
  type LabDoctor,
  type SettingChange,
  type Setup,
  type SmokeTest,
  severities,
} from './check.ts'
import { describeSources, frameworkDefaultOf, isSetByFile } from './frameworkDefaults.ts'
import { withCaveat } from './sentences.ts'
import { withChanges, withoutHarm } from './trial.ts'
import { unitCheck } from './units.ts'
import { valueInForce } from './valuesInForce.ts'

/** What the runs of one report share. */
export type RunContext = {
  readonly doctors: readonly LabDoctor[]
  readonly run: CheckRunner
  /** Records a step that has thrown. The rest of the report is still useful. */
  fail(title: string, error: unknown): undefined
}

const IDEMPOTENCE_CHECK_ID = 'M5'

/** Returns the findings of all checks that apply. Kafka must accept the configuration. */
export function* runChecks(
  config: Configuration,
  { doctors, fail }: Omit<RunContext, 'run'>,
): Experiment<readonly Finding[]> {
  const checks = [unitCheck, ...doctors.flatMap((doctor) => doctor.checks)]
  const findingsById = new Map<string, Finding>()
  for (const check of checks) {
    if (!appliesTo(check, config)) continue
    const result = yield* attempt(check.title, check.examine(config), fail)
    if (!result) continue
    // Some checks are only worth reporting if no other fix already changes their setting.
    if (check.yieldsToOthers && isCoveredByOtherFix(result, [...findingsById.values()])) continue
    // Several labs can have the same check. The first that shows it in a run counts.
    const isAlreadyShownInRun = findingsById.get(check.id)?.scenario !== undefined
    if (!isAlreadyShownInRun) findingsById.set(check.id, toFinding(check, withCaveat(result), config))
  }
  return [...findingsById.values()]
}

/** Returns a producer's configuration with the time that a failover takes, which its checks need. */
export function* withFailover(
  config: Configuration,
  { doctors, fail }: Omit<RunContext, 'run'>,
): Experiment<Configuration> {
  if (config.component !== 'producer') return config
  const measurement = doctors.find(({ failover }) => failover)?.failover?.(config)
  return { ...config, failover: measurement && (yield* attempt('Time of a failover', measurement, fail)) }
}

function* attempt<Result>(
  title: string,
  step: Experiment<Result>,
  fail: RunContext['fail'],
): Experiment<Result | undefined> {
  try {
    return yield* step
  } catch (error) {
    return fail(title, error)
  }
}

function appliesTo(check: Check, config: Configuration): boolean {
  if (config.librdkafka && check.javaOnly) return false
  return check.components.includes(config.component)
}

/** Returns whether the fix of a finding that is no less severe already changes the result's main setting. */
function isCoveredByOtherFix(result: CheckResult, findings: readonly Finding[]): boolean {
  const [mainKey] = result.keys
  return findings.some(
    ({ severity, fix }) => isAtLeast(severity, result.severity) && fix?.changes.some(({ key }) => key === mainKey),
  )
}

/** Returns a result with the texts of its check. `withoutHarm` replaces a harmful fix with the reason against it. */
function toFinding(check: Check, result: CheckResult, config: Configuration): Finding {
  const { id, title, rule, source } = check
  // These are sentences such as "Quarkus sets acks=1 by default."
  const aboutFramework = result.severity === 'fine' ? [] : describeSources(config, result.keys)
  return {
    id,
    title,
    rule,
    source,
    ...withoutHarm(id === unitCheck.id ? result : withDeletions(result, config), config),
    problem: withBrokerCount(result.problem ?? check.problem, result.brokers),
    severity: chooseSeverity(check, result, config),
    sentence: [...result.sentence, ...aboutFramework],
  }
}

/** Returns the result with a fix that deletes a line in place of writing Kafka's default into it. */
function withDeletions(result: CheckResult, config: Configuration): CheckResult {
  if (!result.fix || result.fix.action || config.isGuessed || config.librdkafka) return result
  const changes = result.fix.changes.map((change): SettingChange => {
    const { key, value } = change
    if (value === undefined || !isSetByFile(config, key) || frameworkDefaultOf(config, key)) return change
    return isSettledDefault(config.component, config.kafka, key, value) ? { key } : change
  })
  return { ...result, fix: { ...result.fix, changes } }
}

/** Returns a title such as "With 1 broker, every write with acks=all fails", if the problem holds only for that number. */
function withBrokerCount(problem: string, brokers: number | undefined): string {
  if (brokers === undefined) return problem
  return `With ${formatCount(brokers, 'broker')}, ${problem[0].toLowerCase()}${problem.slice(1)}`
}

/** Turns a risk into a notable finding if it comes with the defaults of Kafka or of a framework. It is then no mistake of the file. */
function chooseSeverity(check: Check, { severity, keys }: CheckResult, config: Configuration): FindingSeverity {
  // A check with `judgesDefaults` is about defaults that do not fit the cluster, so its risk stays.
  if (severity !== 'risky' || check.judgesDefaults) return severity
  // A change without a value removes its key.
  const removalOfAll = Object.keys(config.given).map((key) => ({ key }))
  const defaults = withChanges(config, removalOfAll)
  const hasDefaultValue = (key: string): boolean =>
    !isSetByFile(config, key) || valueInForce(config, key) === valueInForce(defaults, key)
  return keys.every(hasDefaultValue) ? 'notable' : 'risky'
}

/** Returns the findings with the most severe first, and without those that add nothing to an earlier one. */
export function rankFindings(findings: readonly Finding[]): readonly Finding[] {
  const sorted = bySeverity(findings)
  return sorted.filter((finding, index) => {
    const earlierFindings = sorted.slice(0, index)
    return !earlierFindings.some((earlier) => addsNothing(finding, earlier))
  })
}

/** Returns whether a finding has the same lab and fix as an earlier one, or calls a check fine that is broken. */
function addsNothing({ id, severity, fix, scenario }: Finding, earlier: Finding): boolean {
  if (severity === 'fine') {
    // An id such as `M6-setup` names a part of the check `M6`.
    const [mainCheckId] = id.split('-')
    return earlier.id === mainCheckId && earlier.severity === 'broken'
  }
  // A broken setting, a wrong unit and disabled idempotence are worth knowing, even if an earlier finding has the same
  // fix.
  const isAlwaysListed = severity === 'broken' || id === unitCheck.id || id === IDEMPOTENCE_CHECK_ID
  if (isAlwaysListed || !fix) return false
  const hasSameLab = scenario?.lab === earlier.scenario?.lab
  return hasSameLab && JSON.stringify(fix) === JSON.stringify(earlier.fix)
}

/** Returns the items with the most severe first, and otherwise in the same order. */
export function bySeverity<Item extends { readonly severity: FindingSeverity }>(items: readonly Item[]): Item[] {
  return severities.flatMap((severity) => items.filter((item) => item.severity === severity))
}

/** Returns the fault that hurts this component most, from each lab that is about it. */
export function baselinesOf(config: Configuration, { doctors }: RunContext): readonly Setup[] {
  return doctors.map((doctor) => doctor.baseline(config)).filter((setup) => setup !== undefined)
}

/** Returns the runs that every usable configuration of this component passes. */
export function smokeTestsOf(config: Configuration, { doctors }: RunContext): readonly SmokeTest[] {
  return doctors.flatMap((doctor) => doctor.smokeTests(config))
}
