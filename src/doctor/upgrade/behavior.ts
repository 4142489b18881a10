// The behavior that an upgrade changes for a configuration, with runs of both releases.

import { reportOf } from '../../export/report.ts'
import { listedRelease } from '../../kafka/releases.ts'
import { verdictOf } from '../../kafka/verdicts/verdict.ts'
import { detailsOf, labOf } from '../../labs/lab.ts'
import { type Configuration, type Finding, type Runner, type Setup, severities } from '../check.ts'
import { baselinesOf, type RunContext, runChecks } from '../findings.ts'
import { repair } from '../repair.ts'
import type { UpgradeChange } from '../report.ts'
import { scenarioOf } from '../trial.ts'
import { hasComponent, isNewer } from './releases.ts'

/** Matches the sentences of release notes that are about the simulator, or say that nothing changed. */
const NOT_A_CHANGE = /behaves? as in|\brecord(ed|ings)\b|not modeled|same results/

/** Results that differ by less than this part count as the same. */
const TOLERANCE = 0.2

function releaseNotesOf(setup: Setup, from: string, to: string): readonly string[] {
  const releases = labOf(setup).form.releases.filter(({ draft }) => !draft)
  const [first, last] = [from, to].map((kafka) => listedRelease(releases, kafka)?.id ?? kafka)
  return releases.flatMap(({ id, name }) => {
    if (!isNewer(id, first) || isNewer(id, last)) return []
    const sentences = detailsOf(setup).releaseNotes[id].split(/(?<=\.) /)
    const changes = sentences.filter((sentence) => !NOT_A_CHANGE.test(sentence))
    return changes.length > 0 ? `${name}: ${changes.join(' ')}` : []
  })
}

async function compareRuns(
  setup: Setup,
  from: Configuration,
  to: Configuration,
  run: Runner,
): Promise<UpgradeChange[]> {
  const isFixed = JSON.stringify(from.given) !== JSON.stringify(to.given)
  const names = [`Kafka ${from.kafka}`, `Kafka ${to.kafka}${isFixed ? ' with the fix' : ''}`]
  const scenario = scenarioOf(setup, { [names[0]]: from, [names[1]]: to })
  if (!scenario) return []
  const traces = await run(scenario)
  const { results } = labOf(scenario)
  const [before, after] = results.shortResults(scenario, traces).map(({ kind }, index) => ({
    kind,
    figure: results.resultOf(traces[index], scenario, index).headline ?? 0,
  }))
  const isSimilar =
    before.kind === after.kind && Math.abs(after.figure - before.figure) <= TOLERANCE * Math.abs(before.figure)
  const sentence = [`${setup.title}. ${reportOf(scenario, traces).headline}.`]
  return [{ kind: 'behavior', severity: isSimilar ? 'fine' : 'notable', sentence, scenario }]
}

/** The findings of the new release whose severity differs from that in the old one. */
function changedFindings(before: readonly Finding[], after: readonly Finding[], to: string): UpgradeChange[] {
  return after.flatMap(({ id, severity, keys, sentence, scenario }): UpgradeChange[] => {
    const formerly = before.find((finding) => finding.id === id)?.severity ?? 'fine'
    if (severity === formerly) return []
    const trend = severities.indexOf(severity) < severities.indexOf(formerly) ? 'Worse' : 'Better'
    const text = [`${trend} in Kafka ${to}: `, ...sentence]
    return [{ kind: 'behavior', severity, keys, sentence: text, ...(scenario && { scenario }) }]
  })
}

/** Kafka must accept `config`, and `findings` are those of its checks. The details of all labs must be loaded. */
export async function behaviorChanges(
  config: Configuration,
  to: string,
  findings: readonly Finding[],
  context: RunContext,
): Promise<readonly UpgradeChange[]> {
  if (!hasComponent({ ...config, kafka: to })) return []
  const others = config.others.map((other) => ({ ...other, kafka: to })).filter(hasComponent)
  const upgraded = repair({ ...config, kafka: to, others }).config
  const setups = baselinesOf(config, context)
  const changes: UpgradeChange[] = []
  if (verdictOf(upgraded).verdict !== 'rejected') {
    // What the repair improves is not due to the release.
    const isAsGiven = ({ keys }: Finding): boolean => keys.every((key) => upgraded.given[key] === config.given[key])
    changes.push(...changedFindings(findings, (await runChecks(upgraded, context)).filter(isAsGiven), to))
    const newSetups = baselinesOf(upgraded, context)
    for (const setup of setups) {
      const until = Math.max(setup.until, newSetups.find(({ lab }) => lab === setup.lab)?.until ?? 0)
      const compared = compareRuns({ ...setup, until }, config, upgraded, context.run)
      changes.push(...((await compared.catch((error) => context.fail('Upgrade', error))) ?? []))
    }
  }
  for (const note of new Set(setups.flatMap((setup) => releaseNotesOf(setup, config.kafka, to))))
    changes.push({ kind: 'behavior', severity: 'fine', sentence: [note] })
  return changes
}
