// Checks the sections of a configuration file, and puts the report together.

import { releasesOf } from '../kafka/verdicts/definitions.ts'
import type { GivenConfig } from '../kafka/verdicts/types.ts'
import { verdictOf } from '../kafka/verdicts/verdict.ts'
import { labs } from '../labs/index.ts'
import { labOf } from '../labs/lab.ts'
import { loadDetails } from '../labs/loadDetails.ts'
import { loadDoctors } from '../labs/loadDoctors.ts'
import { barsOf } from './bars.ts'
import { type Configuration, defaultAssumptions, type Finding, type Runner } from './check.ts'
import { baselinesOf, bySeverity, type RunContext, rankFindings, runChecks } from './findings.ts'
import { componentNames, headlineOf } from './headline.ts'
import { diffOf } from './input/diff.ts'
import type { Input, Section } from './input/types.ts'
import { repair } from './repair.ts'
import type { Options, Report, SectionReport, UpgradeChange } from './report.ts'
import { settingLinesOf } from './settingLines.ts'
import { FIXED, GIVEN, scenarioOf, withChanges } from './trial.ts'
import { unknownKeyFindings } from './unknownKeys.ts'
import { behaviorChanges } from './upgrade/behavior.ts'
import { hasComponent, isNewer } from './upgrade/releases.ts'
import { settingChanges } from './upgrade/settings.ts'

type Subject = { readonly section: Section; readonly config: Configuration }
type Found = { readonly findings: readonly Finding[]; readonly upgrade: readonly UpgradeChange[] }
type Frame = Omit<Report, 'sections'>

function describeMissing({ component, kafka }: GivenConfig): string {
  const releases = releasesOf(component)
  return `Kafka ${kafka} has no ${componentNames[component]}. Use a release from ${releases[0]} to ${releases.at(-1)}.`
}

/** The sections that the release can have, and the rest of the report. */
function prepare(input: Input, options: Options): { readonly subjects: readonly Subject[]; readonly frame: Frame } {
  const { kafka = input.guess.kafka, to } = options
  const assumed = { ...defaultAssumptions, ...options.assumed }
  const configs = input.sections.map(({ component, entries }) => ({
    component,
    kafka,
    given: Object.fromEntries(entries.map(({ key, value }) => [key, value])),
  }))
  const existing = configs.filter(hasComponent)
  const subjects = existing.map((config) => ({
    section: input.sections[configs.indexOf(config)],
    config: { ...config, assumed, others: existing.filter((other) => other !== config) },
  }))
  const failures = [...new Set(configs.filter((config) => !hasComponent(config)).map(describeMissing))]
  const isUpgrade = to !== undefined && isNewer(to, kafka)
  if (to !== undefined && !isUpgrade)
    failures.push(`The upgrade is not checked, because Kafka ${to} is not newer than Kafka ${kafka}.`)
  return { subjects, frame: { kafka, ...(isUpgrade && { to }), complete: false, notes: input.notes, failures } }
}

function sectionReport({ section, config }: Subject, found: Found, frame: Frame): SectionReport {
  const lines = new Map(section.entries.map(({ key, line }) => [key, line]))
  const lineOf = (keys: readonly string[] = []): { line?: number } => {
    const line = keys.map((key) => lines.get(key)).find(Boolean)
    return line === undefined ? {} : { line }
  }
  const verdict = verdictOf(config)
  const findings = rankFindings(found.findings).map((finding) => ({
    ...finding,
    ...lineOf(finding.keys),
    ...(finding.fix && { diff: diffOf(section, finding.fix.changes) }),
  }))
  const changes = [...(frame.to ? settingChanges(config, frame.to) : []), ...found.upgrade]
  const upgrade = bySeverity(changes).map((change) => ({ ...change, ...lineOf(change.keys) }))
  return {
    section,
    headline: headlineOf(config, { verdict, findings, upgrade }, frame),
    severity: bySeverity([...findings, ...upgrade]).at(0)?.severity ?? 'fine',
    verdict,
    settings: settingLinesOf(section, config, verdict),
    bars: barsOf(config),
    findings,
    upgrade,
  }
}

/** All that needs no run. The releases of `options` must exist. */
export function quickReport(input: Input, options: Options): Report {
  const { subjects, frame } = prepare(input, options)
  const sections = subjects.map((subject) => {
    const { config, findings } = repair(subject.config)
    return sectionReport(subject, { findings: [...findings, ...unknownKeyFindings(config)], upgrade: [] }, frame)
  })
  return { ...frame, sections }
}

/** If the fix renames an ignored key to a simulated setting, adds the run with and without that setting. */
function withRenameRun(finding: Finding, config: Configuration, context: RunContext): Finding {
  const changes = finding.fix?.changes ?? []
  const renamed = changes.find(({ value }) => value !== undefined)
  if (!renamed) return finding
  const fixed = withChanges(config, changes)
  const setups = [config, fixed].flatMap(
    (each) => baselinesOf(each, context).findLast((setup) => labOf(setup).form.settings.includes(renamed.key)) ?? [],
  )
  const longest = setups.sort((a, b) => b.until - a.until).at(0)
  const scenario = longest && scenarioOf(longest, { [GIVEN]: config, [FIXED]: fixed })
  const { noRun: _, ...rest } = finding
  return scenario ? { ...rest, scenario } : finding
}

/** A rejected configuration cannot run, so the checks get the repaired one. */
async function examine(given: Configuration, to: string | undefined, context: RunContext): Promise<Found> {
  const { config, findings: rejections } = repair(given)
  const unknown = unknownKeyFindings(config)
  if (verdictOf(config).verdict === 'rejected') return { findings: [...rejections, ...unknown], upgrade: [] }
  const setups = rejections.length > 0 ? baselinesOf(config, context) : []
  // A later lab is more specific to the component: Requests follows Connections.
  const scenario = setups
    .map((setup) => scenarioOf(setup, { 'your corrected configuration': config }))
    .findLast(Boolean)
  const checked = await runChecks(config, context)
  return {
    findings: [
      ...rejections.map((finding) => ({ scenario, ...finding })),
      ...checked,
      ...unknown.map((finding) => withRenameRun(finding, config, context)),
    ],
    upgrade: to ? await behaviorChanges(config, to, checked, context) : [],
  }
}

/** A run that stops early could look harmless, so it counts as failed. */
const completeRuns =
  (run: Runner): Runner =>
  async (scenario) => {
    const traces = await run(scenario)
    if (traces.some(({ ended }) => ended === 'rows' || ended === 'steps' || ended === 'events an instant'))
      throw new Error('the run reached an event limit')
    return traces
  }

/**
 * The report with all runs, one after another. All labs must be loaded. A check that throws is listed in `failures`.
 * Rejects if a script cannot be fetched.
 */
export async function fullReport(input: Input, options: Options, run: Runner): Promise<Report> {
  const { subjects, frame } = prepare(input, options)
  const [doctors] = await Promise.all([loadDoctors(), ...(frame.to ? labs.map(({ name }) => loadDetails(name)) : [])])
  const failures = [...frame.failures]
  const sections: SectionReport[] = []
  for (const subject of subjects) {
    const failedBefore = failures.length
    const fail = (title: string, error: unknown): undefined =>
      void failures.push(`${subject.section.title}: The check "${title}" failed (${String(error)}).`)
    const found = await examine(subject.config, frame.to, { doctors, run: completeRuns(run), fail })
    sections.push(sectionReport(subject, found, { ...frame, complete: failures.length === failedBefore }))
  }
  return { ...frame, complete: true, sections, failures: [...new Set(failures)] }
}
