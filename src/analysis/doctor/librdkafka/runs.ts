// Adds the result of a simulation to the findings about a librdkafka client, and verifies their fixes.
//
// risks.ts finds each risk from the settings alone, so a risk is reported even if the file cannot be simulated. If it can,
// the run supplies the evidence. For example, the finding about message.timeout.ms=5000 then says how many records fail.

import { capitalize } from '../../../base/core/text/grammar.ts'
import { code, joinWithAnd, type RichText } from '../../../base/core/text/richText.ts'
import { mainNameOf } from '../../../base/kafka/librdkafka/definitions.ts'
import { type CheckRunner, type Configuration, NO_FIX_FOUND, type SettingChange } from '../check.ts'
import type { RunContext } from '../findings.ts'
import { diffOf } from '../input/diff.ts'
import type { Section } from '../input/types.ts'
import type { ReportedFinding, SectionDraft } from '../report.ts'
import { evidenceOf, withTradeOffs } from '../sentences.ts'
import { changeTo, type FixResult, withChanges } from '../trial.ts'
import { entryFor } from './findings.ts'
import { texts } from './texts.ts'
import {
  followersBehind,
  healthyGroup,
  healthyReads,
  healthyWrites,
  type Incident,
  isAccepted,
  leaderKilled,
  leaderUnreachable,
  simulatedKeyOf,
  tryIncident,
  valueFor,
} from './trials.ts'

const MESSAGE = 'message.timeout.ms'
const SOCKET = 'socket.timeout.ms'
const RETRIES = 'message.send.max.retries'

type Subject = { readonly section: Section; readonly config: Configuration; readonly run: CheckRunner }
type IncidentRun = { readonly incident: Incident; readonly trial: FixResult }

const fails = ({ incident, trial }: IncidentRun): boolean => trial.before[incident.measure].severity !== 'none'

/** The run of the first incident that shows a problem, or else of the last. Undefined if the file cannot be simulated. */
async function firstProblem(
  { config, run }: Subject,
  incidents: readonly Incident[],
  candidates: readonly (readonly SettingChange[])[],
): Promise<IncidentRun | undefined> {
  let result: IncidentRun | undefined
  for (const incident of incidents) {
    const trial = await tryIncident(config, run, incident, candidates)
    result = trial && { incident, trial }
    if (!result || fails(result)) break
  }
  return result
}

const describeRun = ({ incident, trial }: IncidentRun): string =>
  `${incident.condition}, ${incident.describe(trial.before)}.`

/** Adds the run to a finding, and replaces the finding's fix with the one that the run has verified, if any. */
function withEvidence(finding: ReportedFinding, { incident, trial }: IncidentRun, section: Section): ReportedFinding {
  const { fix: _, diff, noFix, ...rest } = finding
  const evidence = evidenceOf(trial, '', (after) => `${capitalize(incident.describe(after))}.`)
  const outcome = withTradeOffs({ ...rest, ...evidence })
  if (outcome.fix) return { ...outcome, diff: diffOf(section, outcome.fix.changes) }
  return { ...(finding.severity !== 'fine' && { noFix: NO_FIX_FOUND }), ...outcome }
}

function incidentsOf({ id, severity }: ReportedFinding, { component }: Configuration): readonly Incident[] {
  if (severity === 'broken') return []
  if (id === texts.heartbeat.id) return [healthyGroup]
  if (component === 'consumer') return id === texts.session.id || id === texts.unit.id ? [healthyReads] : []
  if (id === texts.acks.id) return [followersBehind]
  return id === texts.unit.id ? [healthyWrites, leaderKilled] : []
}

/** A finding stays as it is if its run shows no problem. */
async function withRun(finding: ReportedFinding, subject: Subject): Promise<ReportedFinding> {
  const { section, config } = subject
  const incidents = simulatedKeyOf(config, finding.keys[0]) ? incidentsOf(finding, config) : []
  const result = await firstProblem(subject, incidents, finding.fix ? [finding.fix.changes] : [])
  if (!result) return finding
  if (!fails(result)) return { ...finding, noRun: `The run "${result.incident.title}" does not show it.` }
  const sentence = [...finding.sentence, ` ${describeRun(result)}`]
  // The finding keeps its fix even if the run still fails with it. The fix can be the value that the author meant, such
  // as the same number in the right unit, while another setting causes a second problem.
  if (!result.trial.fix && finding.fix) return { ...finding, sentence, scenario: result.trial.scenario }
  return withEvidence({ ...finding, sentence }, result, section)
}

/** The changes that can keep records from failing while their leader is replaced, the smallest first. */
function failoverCandidates({ section, config }: Subject): SettingChange[][] {
  const inFile = (key: string): string => entryFor(section, key)?.key ?? key
  const timeout = Number(valueFor(config, MESSAGE))
  const retries = entryFor(section, RETRIES) ? [{ key: inFile(RETRIES) }] : []
  const longer = [90_000, 120_000, 300_000].flatMap((each) =>
    timeout > 0 && each > timeout ? changeTo(inFile(MESSAGE), each) : [],
  )
  // A transactional producer cannot raise message.timeout.ms above transaction.timeout.ms. It can detect the failure sooner.
  const sooner = Number(valueFor(config, SOCKET)) > 20_000 ? [changeTo(inFile(SOCKET), 20_000)] : []
  const single = [...longer, ...sooner].map((change) => [change])
  return retries.length > 0 ? [retries, ...single, ...single.map((each) => [...retries, ...each])] : single
}

/** The finding that says whether records fail while their leader is replaced. */
async function failoverFinding(subject: Subject): Promise<ReportedFinding | undefined> {
  const { section, config } = subject
  const result = await firstProblem(subject, [leaderKilled, leaderUnreachable], failoverCandidates(subject))
  if (!result) return undefined
  const changed = result.trial.fix?.changes.map(({ key }) => mainNameOf(key)) ?? []
  const about = [...new Set([...changed, MESSAGE, SOCKET])]
  const keys = about.map((key) => entryFor(section, key)?.key ?? key)
  const values = about.map((key, n): RichText => [code(`${keys[n]}=${valueFor(config, key)}`)])
  const line = about.map((key) => entryFor(section, key)?.line).find(Boolean)
  const finding: ReportedFinding = {
    ...texts.delivery,
    ...(result.incident === leaderUnreachable && { problem: 'Records fail before an unreachable leader is detected' }),
    severity: fails(result) ? 'notable' : 'fine',
    keys: [...new Set([...keys, ...about])],
    sentence: [describeRun(result), ' The producer has ', ...joinWithAnd(values), '.'],
    ...(line !== undefined && { line }),
  }
  return withEvidence(finding, result, section)
}

/** The file's values. A value that librdkafka rejects is replaced with its fix, so that the client can start. */
function runnableConfigOf({ section, findings, verdict }: SectionDraft, config: Configuration): Configuration {
  const given = Object.fromEntries(section.entries.map(({ key, value, hidden }) => [key, hidden ? '' : value]))
  const isRejected = (key: string): boolean => verdict.rejections.some(({ involved }) => involved.includes(key))
  const repairs = findings.flatMap(({ keys, fix }) => (fix && isRejected(keys[0]) ? fix.changes : []))
  return withChanges({ ...config, defaults: [], given }, repairs)
}

async function findingsWithRuns(
  draft: SectionDraft,
  given: Configuration,
  run: CheckRunner,
): Promise<readonly ReportedFinding[]> {
  const { section } = draft
  const config = runnableConfigOf(draft, given)
  const hasUnknownValues = section.unseen || section.unresolved?.some((key) => simulatedKeyOf(config, key))
  if (hasUnknownValues)
    return draft.findings.map((finding) => ({ ...finding, noRun: 'A run needs values that are not in this file.' }))
  if (section.component === 'admin' || !isAccepted(config)) return draft.findings
  const subject = { section, config, run }
  const failover = section.component === 'producer' ? await failoverFinding(subject) : undefined
  const findings: ReportedFinding[] = []
  for (const finding of draft.findings)
    if (!failover || finding.id !== failover.id) findings.push(await withRun(finding, subject))
  return failover ? [...findings, failover] : findings
}

/** All labs must be loaded. If a run fails, the findings stay as they are. */
export async function withLibrdkafkaRuns(
  draft: SectionDraft,
  config: Configuration,
  { run, fail }: RunContext,
): Promise<SectionDraft> {
  const findings = await findingsWithRuns(draft, config, run).catch((error) => fail('Runs of librdkafka', error))
  return findings ? { ...draft, findings } : draft
}
