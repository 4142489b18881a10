// The behavior that an upgrade changes for a configuration, with runs of both releases.

import { headlineText } from '../../../analysis/answer/headline.ts'
import { headlineOf } from '../../../analysis/answer/lead.ts'
import { amountsDiffer, thresholds } from '../../../analysis/results/compare.ts'
import { chooseMainMeasure } from '../../../analysis/results/mainMeasure.ts'
import { gradeDifference } from '../../../analysis/results/measures.ts'
import { hasComponent } from '../../../base/kafka/verdicts/definitions.ts'
import { verdictOf } from '../../../base/kafka/verdicts/verdict.ts'
import { endOf } from '../../../base/scenario/scenario.ts'
import type { CheckRunner, Configuration, Finding, FindingSeverity, Setup } from '../check.ts'
import { baselinesOf, type RunContext, runChecks } from '../findings.ts'
import { repair } from '../repair.ts'
import type { UpgradeChange } from '../report.ts'
import { performChecks } from '../runs.ts'
import { scenarioOf } from '../trial.ts'
import { releaseNotesOf } from './releaseNotes.ts'
import { bisectChangePoint } from './releases.ts'

async function compareRuns(
  setup: Setup,
  from: Configuration,
  to: Configuration,
  run: CheckRunner,
): Promise<UpgradeChange[]> {
  const isFixed = JSON.stringify(from.given) !== JSON.stringify(to.given)
  const names = [`Kafka ${from.kafka}`, `Kafka ${to.kafka}${isFixed ? ' with the fix' : ''}`]
  const scenario = scenarioOf(setup, { [names[0]]: from, [names[1]]: to })
  if (!scenario) return []
  const result = await run(scenario)
  const [before, after] = result.readings.map((readings) => readings[chooseMainMeasure(result)])
  const [was, is] = [before?.value ?? 0, after?.value ?? 0]
  const isSimilar = gradeDifference(before, after) < 2 && !amountsDiffer(thresholds.otherRelease, was, is)
  const sentence = [`${setup.title}. ${headlineText(headlineOf(result, [0, 1]))}.`]
  return [{ kind: 'behavior', severity: isSimilar ? 'fine' : 'notable', sentence, scenario }]
}

function upgradedTo(config: Configuration, kafka: string): Configuration {
  const others = config.others.map((other) => ({ ...other, kafka })).filter(hasComponent)
  return repair({ ...config, kafka, others }).config
}

const severityIn = (findings: readonly Finding[], id: string): FindingSeverity =>
  findings.find((finding) => finding.id === id)?.severity ?? 'fine'

/** The release from which a finding of the release `to` has its severity. */
async function firstReleaseWith(
  { id, severity }: Finding,
  config: Configuration,
  to: string,
  context: RunContext,
): Promise<string> {
  const doctors = context.doctors.map((doctor) => ({
    ...doctor,
    checks: doctor.checks.filter((check) => check.id === id),
  }))
  const { since } = await bisectChangePoint(config.kafka, to, async (kafka) => {
    const upgraded = upgradedTo(config, kafka)
    if (verdictOf(upgraded).verdict === 'rejected') return false
    return severityIn(await performChecks(runChecks(upgraded, { ...context, doctors }), context.run), id) === severity
  })
  return since
}

/** Kafka must accept `config`, and `findings` are those of its checks. */
export async function behaviorChanges(
  config: Configuration,
  to: string,
  findings: readonly Finding[],
  context: RunContext,
): Promise<readonly UpgradeChange[]> {
  if (!hasComponent({ ...config, kafka: to })) return []
  const upgraded = upgradedTo(config, to)
  const setups = baselinesOf(config, context)
  const changes: UpgradeChange[] = []
  if (verdictOf(upgraded).verdict !== 'rejected') {
    // What the repair improves is not due to the release.
    const isAsGiven = ({ keys }: Finding): boolean => keys.every((key) => upgraded.given[key] === config.given[key])
    for (const finding of (await performChecks(runChecks(upgraded, context), context.run)).filter(isAsGiven)) {
      const { id, severity, keys, scenario } = finding
      const formerly = severityIn(findings, id)
      if (severity === formerly) continue
      const since = await firstReleaseWith(finding, config, to, context)
      const sentence = [`From Kafka ${since} (rated ${formerly} in older releases): `, ...finding.sentence]
      changes.push({ kind: 'behavior', severity, keys, sentence, ...(scenario && { scenario }) })
    }
    const newSetups = baselinesOf(upgraded, context)
    for (const setup of setups) {
      const until = Math.max(endOf(setup), endOf(newSetups.find(({ lab }) => lab === setup.lab) ?? setup))
      const compared = compareRuns({ ...setup, until }, config, upgraded, context.run)
      changes.push(...((await compared.catch((error) => context.fail('Upgrade', error))) ?? []))
    }
  }
  for (const note of new Set(setups.flatMap((setup) => releaseNotesOf(setup, config, to))))
    changes.push({ kind: 'behavior', severity: 'fine', sentence: [note] })
  return changes
}
