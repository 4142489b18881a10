// The library (docs/library.md). Later releases keep everything that this file exports.

import { analyzeRun, withAdvice } from '../../analysis/advice/analyze.ts'
import { drawChoice } from '../../analysis/answer/drawChoice.ts'
import { hasOnlyGenericKeys, readInput } from '../../analysis/configFiles/read.ts'
import { reportOf } from '../../analysis/export/report.ts'
import type { ReportOptions, RunReport } from '../../analysis/export/types.ts'
import { perform, runScenario } from '../../analysis/results/runScenario.ts'
import type { SweepReport, VerifyReport } from '../../analysis/sweep/types.ts'
import { FULL_BUDGET } from '../../analysis/trials/budget.ts'
import { knownPatchOf } from '../../base/kafka/versions.ts'
import { limits } from '../../base/scenario/limits.ts'
import { DEFAULT_ADDRESS } from '../../base/scenario/link/address.ts'
import { asRefusal, decode, encode } from '../../base/scenario/link/link.ts'
import { formatChoices } from '../../base/scenario/parse/reader.ts'
import { provideAllLabs } from '../../labs/headless.ts'
import { listedPresets } from '../../labs/presetOrder.ts'
import { diagnosisOf, withRuns } from '../../tools/diagnose/diagnosis.ts'
import { toJson as diagnosisAsJson } from '../../tools/diagnose/formats.ts'
import { clients } from '../../tools/diagnose/messages.ts'
import { readLog } from '../../tools/diagnose/readLog.ts'
import { fullReport } from '../../tools/doctor/buildReport.ts'
import { withFixCosts } from '../../tools/doctor/fixCosts.ts'
import { toJson as reportAsJson } from '../../tools/doctor/formats/json.ts'
import { rewrite } from '../../tools/doctor/rewrite/rewrite.ts'
import { provideAllTools } from '../../tools/headless.ts'
import type { ReviewReport } from '../../tools/review/formats/reportTypes.ts'
import { checkRunner } from '../checkRunner.ts'
import { copyOf, decodeScenarioFile, inputError, readScenarioData, scenarioOfInput } from './input.ts'
import { ScenarioError } from './scenarioError.ts'
import type {
  DiagnosisReport,
  DoctorOptions,
  DoctorReport,
  ParseOptions,
  Preset,
  Problem,
  ReviewOptions,
  Scenario,
  ScenarioFile,
  ScenarioInput,
} from './types.ts'
import { reviewWithin, sweepWithin, verifyWithin } from './withinBudget.ts'

provideAllLabs()
provideAllTools()

export type {
  DiagnosisReport,
  DoctorReport,
  Preset,
  Problem,
  ReviewReport,
  Scenario,
  ScenarioFile,
  SweepReport,
  VerifyReport,
}
export { ScenarioError }

/** What `timeout-lab run --format json` prints. */
export type Result = RunReport<Scenario>

/** The built-in scenarios. Each keeps its place and its run, and new ones come last. */
export const presets: readonly Preset[] = listedPresets().map(({ id, title, question, scenario }) =>
  copyOf({ id, title, question, scenario }),
)

/** Reads a scenario file or an export, as text, bytes or an object, and adds the defaults. Throws a `ScenarioError`. */
export function parse(input: string | Uint8Array | object, options?: ParseOptions): Scenario {
  const data = input instanceof Uint8Array ? decodeScenarioFile(input) : input
  return copyOf(readScenarioData(data, options))
}

/** Simulates all variants once, and names no cause. The same scenario always has the same result. Throws a `ScenarioError`. */
export function run(input: ScenarioInput, options?: ReportOptions): Result {
  const scenario = scenarioOfInput(input)
  return {
    ...reportOf(runScenario(scenario, { eventLimit: limits.eventsHeadless }), options),
    scenario: copyOf(scenario),
  }
}

/**
 * Like `run`, and also tests the result with a few hundred further runs: the report gains the cause, the spread over
 * seeds and fault times, and what to set. The same scenario always has the same analysis. Throws a `ScenarioError`.
 */
export function analyze(input: ScenarioInput, options?: ReportOptions): Result {
  const scenario = scenarioOfInput(input)
  const result = runScenario(scenario, { eventLimit: limits.eventsHeadless })
  const analyzed = perform(analyzeRun(result, drawChoice))
  return { ...reportOf(perform(withAdvice(analyzed)), options), scenario: copyOf(scenario) }
}

/**
 * Finds the values of an input for which the requirements hold. It takes thousands of runs. `question` replaces the
 * scenario's own, and what neither has is suggested. Throws a `ScenarioError`.
 */
export function sweep(input: ScenarioInput, question: Pick<Scenario, 'vary' | 'requirements'> = {}): SweepReport {
  return sweepWithin(FULL_BUDGET, input, question)
}

/** Tests the requirements and `bothSides` with the scenario's own values. Throws a `ScenarioError`, also if there are none. */
export function verify(input: ScenarioInput, question: Pick<Scenario, 'requirements'> = {}): VerifyReport {
  return verifyWithin(FULL_BUDGET, input, question)
}

/**
 * Tests a system in each failure that it can have, and finds one set of changes. It takes about a minute. Throws a
 * `ScenarioError`.
 */
export function review(input: ScenarioInput, options: ReviewOptions = {}): ReviewReport {
  return reviewWithin(FULL_BUDGET, input, options)
}

/** Checks the text of a configuration. Rejects with a `ScenarioError` if it has no settings, or if a release is not known. */
export async function doctor(text: string, { to, ...options }: DoctorOptions = {}): Promise<DoctorReport> {
  const unknown = [options.kafka, to].find((version) => version !== undefined && !knownPatchOf(version))
  if (unknown !== undefined) throw inputError(`There is no Kafka ${unknown}.`, 'Use a version such as 3.9 or 3.9.1.')
  const input = readInput(text, options)
  if (input.sections.length === 0 && !hasOnlyGenericKeys(input))
    throw inputError('The text cannot be checked.', input.notes.map(({ says }) => says).join(' '))
  const checked = await fullReport(input, { to }, checkRunner(), async (edits) => rewrite(text, options, edits))
  const report = perform(withFixCosts(checked, FULL_BUDGET))
  return JSON.parse(
    reportAsJson([{ path: options.name ?? 'stdin', report }], { pageUrl: DEFAULT_ADDRESS, isVerbose: false }),
  )
}

/** Explains the Kafka errors in a log. `client` wrote the lines that fit several. Rejects with a `ScenarioError` if that is not known. */
export async function diagnose(text: string, { client }: { readonly client?: string } = {}): Promise<DiagnosisReport> {
  const ids = clients.map(({ id }) => id)
  if (client !== undefined && !ids.includes(client))
    throw inputError(`There is no client '${client}'.`, `Use ${formatChoices(ids)}.`)
  return JSON.parse(diagnosisAsJson(await withRuns(diagnosisOf(readLog(text, client)), checkRunner()), DEFAULT_ADDRESS))
}

/** Reads a whole link or its fragment. Throws a `ScenarioError`, even if a part of the link is readable. */
export function fromLink(link: string): Scenario {
  const decoded = decode(link)
  if ('problem' in decoded) throw inputError(asRefusal(decoded.problem))
  return copyOf(decoded.scenario)
}

/** The fragment to append to the page's address, with its `#`. Throws a `ScenarioError`, also if it is too long. */
export function toLink(input: ScenarioInput): string {
  const link = encode(scenarioOfInput(input))
  if (link.length <= limits.linkLength) return `#${link}`
  throw inputError(`The link has ${link.length} characters. The limit is ${limits.linkLength}.`, 'Use a scenario file.')
}
