// Runs the checks on a configuration, and ranks their findings.

import { formatCount } from '../../base/core/text/grammar.ts'
import {
  type Check,
  type CheckResult,
  type CheckRunner,
  type Configuration,
  type Finding,
  type FindingSeverity,
  isAtLeast,
  type LabDoctor,
  type Setup,
  type SmokeTest,
  severities,
} from './check.ts'
import { describeSources, isSetByFile } from './frameworkDefaults.ts'
import { withTradeOffs } from './sentences.ts'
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

/** The most severe first, otherwise in the same order. */
export const bySeverity = <Item extends { readonly severity: FindingSeverity }>(items: readonly Item[]): Item[] =>
  severities.flatMap((severity) => items.filter((item) => item.severity === severity))

export const baselinesOf = (config: Configuration, { doctors }: RunContext): readonly Setup[] =>
  doctors.flatMap((doctor) => doctor.baseline(config) ?? [])

export const smokeTestsOf = (config: Configuration, { doctors }: RunContext): readonly SmokeTest[] =>
  doctors.flatMap((doctor) => doctor.smokeTests(config))

/** A risk that comes with the defaults of Kafka or of a framework is not a mistake of the file. */
function severityOf({ severity, keys }: CheckResult, config: Configuration): FindingSeverity {
  const defaults = withChanges(
    config,
    Object.keys(config.given).map((key) => ({ key })),
  )
  const isDefault = (key: string): boolean =>
    !isSetByFile(config, key) || valueInForce(config, key) === valueInForce(defaults, key)
  return severity === 'risky' && keys.every(isDefault) ? 'notable' : severity
}

/** `With 1 broker, every write with acks=all fails` */
const withBrokers = (problem: string, brokers: number | undefined): string =>
  brokers === undefined
    ? problem
    : `With ${formatCount(brokers, 'broker')}, ${problem[0].toLowerCase()}${problem.slice(1)}`

function findingOf(check: Check, outcome: CheckResult, config: Configuration): Finding {
  const { id, title, rule, source, judgesDefaults } = check
  const sources = outcome.severity === 'fine' ? [] : describeSources(config, outcome.keys)
  return {
    id,
    title,
    rule,
    source,
    ...withoutHarm(outcome, config),
    problem: withBrokers(outcome.problem ?? check.problem, outcome.brokers),
    severity: judgesDefaults ? outcome.severity : severityOf(outcome, config),
    sentence: [...outcome.sentence, ...sources],
  }
}

/** The findings of all checks that apply. Kafka must accept the configuration. */
export async function runChecks(
  config: Configuration,
  { doctors, run, fail }: RunContext,
): Promise<readonly Finding[]> {
  const findings = new Map<string, Finding>()
  for (const check of [unitCheck, ...doctors.flatMap(({ checks }) => checks)]) {
    if (!check.components.includes(config.component) || (config.librdkafka && check.javaOnly)) continue
    const { id, title } = check
    const outcome = await check.examine(config, run).catch((error) => fail(title, error))
    const changed = [...findings.values()]
      .filter(({ severity }) => isAtLeast(severity, outcome?.severity ?? 'fine'))
      .flatMap(({ fix }) => fix?.changes ?? [])
    if (check.yieldsToOthers && changed.some(({ key }) => key === outcome?.keys[0])) continue
    // Several labs can have the same check. The first that shows it in a run counts.
    if (outcome && !findings.get(id)?.scenario) findings.set(id, findingOf(check, withTradeOffs(outcome), config))
  }
  return [...findings.values()]
}

/** Whether a finding adds nothing to an earlier one: it has the same lab and fix, or says that the same check is fine. */
function repeats({ id, severity, fix, scenario }: Finding, earlier: Finding): boolean {
  if (severity === 'fine') return id.split('-')[0] === earlier.id && earlier.severity === 'broken'
  // A wrong unit and disabled idempotence are news even if the fix is not.
  if (severity === 'broken' || id === unitCheck.id || id === 'M5' || scenario?.lab !== earlier.scenario?.lab)
    return false
  return fix !== undefined && JSON.stringify(fix) === JSON.stringify(earlier.fix)
}

/** The most severe first, without repetitions. */
export const rankFindings = (findings: readonly Finding[]): readonly Finding[] =>
  bySeverity(findings).filter(
    (finding, index, all) => !all.slice(0, index).some((earlier) => repeats(finding, earlier)),
  )
