// Runs a single check of the configuration check.

import { perform, runTrialsHere } from '../../src/analysis/results/runScenario.ts'
import type { ConfigComponent } from '../../src/base/kafka/verdicts/types.ts'
import type { Scenario } from '../../src/base/scenario/scenario.ts'
import {
  type Assumptions,
  type CheckResult,
  type Configuration,
  defaultAssumptions,
} from '../../src/tools/doctor/check.ts'
import { withCaveat } from '../../src/tools/doctor/sentences.ts'
import { withChanges } from '../../src/tools/doctor/trial.ts'
import { unitCheck } from '../../src/tools/doctor/units.ts'
import { doctors } from './labParts.ts'
import { runOf } from './run.ts'

export const configOf = (
  component: ConfigComponent,
  kafka: string,
  given: { readonly [key: string]: string | number | boolean },
  assumed: Partial<Assumptions> = {},
): Configuration => ({
  component,
  kafka,
  given: Object.fromEntries(Object.entries(given).map(([key, value]) => [key, String(value)])),
  assumed: { ...defaultAssumptions, ...assumed },
  others: [],
})

/** The configuration in a cluster of this size. */
export const withBrokers = (value: number | undefined, config: Configuration, basis?: 'guess'): Configuration => ({
  ...config,
  brokers: value === undefined ? undefined : { value, basis: basis ?? 'file', evidence: 'The test says so.' },
})

export const runDirectly = Object.assign(async (scenario: Scenario) => runOf(scenario), {
  trials: async (trials) => runTrialsHere(trials),
})

/** The outcome of a lab's check. Undefined if it does not apply. */
export async function examine(id: string, config: Configuration): Promise<CheckResult | undefined> {
  const checks = [...doctors.flatMap((doctor) => doctor.checks), unitCheck].filter((check) => check.id === id)
  if (checks.length === 0) throw new Error(`no check ${id}`)
  let outcome: CheckResult | undefined
  for (const check of checks.filter(({ components }) => components.includes(config.component)))
    outcome ??= perform(check.examine(config))
  return outcome && withCaveat(outcome)
}

/** `acks=all -retries`, where `-` removes a key. A step outside the file comes first. Empty without a fix. */
export const formatChanges = (fix: CheckResult['fix']): string =>
  [
    fix?.action ?? [],
    (fix?.changes ?? []).map(({ key, value }) => (value === undefined ? `-${key}` : `${key}=${value}`)),
  ]
    .flat()
    .join(' ')

/** The configuration with a fix, in the release that the fix asks for. */
export const applyFix = (config: Configuration, fix: CheckResult['fix']): Configuration => ({
  ...withChanges(config, fix?.changes ?? []),
  kafka: fix?.action?.match(/^Upgrade to Kafka (.*)\.$/)?.[1] ?? config.kafka,
})
