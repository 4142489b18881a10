// Gives the findings about a client of librdkafka their runs, and verifies their fixes by runs.
//
// risks.ts finds a risk in the values alone, so that it is also reported if a value of the run is not known. Where a run is
// possible, it decides. For example, the finding about message.timeout.ms=5000 then has the number of records that fail.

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
type Shown = { readonly incident: Incident; readonly trial: FixResult }

const fails = ({ incident, trial }: Shown): boolean => trial.before[incident.measure].severity !== 'none'

/** The first incident in which the file has a problem, or else the last. Undefined if the lab lacks its values. */
async function firstProblem(
  { config, run }: Subject,
  incidents: readonly Incident[],
  candidates: readonly (readonly SettingChange[])[],
): Promise<Shown | undefined> {
  let shown: Shown | undefined
  for (const incident of incidents) {
    const trial = await tryIncident(config, run, incident, candidates)
    shown = trial && { incident, trial }
    if (!shown || fails(shown)) break
  }
  return shown
}

const describeRun = ({ incident, trial }: Shown): string => `${incident.condition}, ${incident.describe(trial.before)}.`

/** The run, and the fix that it has verified. */
function withEvidence(finding: ReportedFinding, { incident, trial }: Shown, section: Section): ReportedFinding {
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
  const shown = await firstProblem(subject, incidents, finding.fix ? [finding.fix.changes] : [])
  if (!shown) return finding
  if (!fails(shown)) return { ...finding, noRun: `The run "${shown.incident.title}" does not show it.` }
  const sentence = [...finding.sentence, ` ${describeRun(shown)}`]
  // The value that the author meant is right, although the run may have another problem too.
  if (!shown.trial.fix && finding.fix) return { ...finding, sentence, scenario: shown.trial.scenario }
  return withEvidence({ ...finding, sentence }, shown, section)
}

/** The changes that can keep records from failing while their leader is replaced, the smallest first. */
function failoverCandidates({ section, config }: Subject): SettingChange[][] {
  const inFile = (key: string): string => entryFor(section, key)?.key ?? key
  const timeout = Number(valueFor(config, MESSAGE))
  const retries = entryFor(section, RETRIES) ? [{ key: inFile(RETRIES) }] : []
  const longer = [90_000, 120_000, 300_000].flatMap((each) =>
    timeout > 0 && each > timeout ? changeTo(inFile(MESSAGE), each) : [],
  )
  // A transaction limits the message timeout.
  const sooner = Number(valueFor(config, SOCKET)) > 20_000 ? [changeTo(inFile(SOCKET), 20_000)] : []
  const single = [...longer, ...sooner].map((change) => [change])
  return retries.length > 0 ? [retries, ...single, ...single.map((each) => [...retries, ...each])] : single
}

/** Whether a record outlasts the replacement of its leader. */
async function failoverFinding(subject: Subject): Promise<ReportedFinding | undefined> {
  const { section, config } = subject
  const shown = await firstProblem(subject, [leaderKilled, leaderUnreachable], failoverCandidates(subject))
  if (!shown) return undefined
  const changed = shown.trial.fix?.changes.map(({ key }) => mainNameOf(key)) ?? []
  const about = [...new Set([...changed, MESSAGE, SOCKET])]
  const keys = about.map((key) => entryFor(section, key)?.key ?? key)
  const values = about.map((key, n): RichText => [code(`${keys[n]}=${valueFor(config, key)}`)])
  const line = about.map((key) => entryFor(section, key)?.line).find(Boolean)
  const finding: ReportedFinding = {
    ...texts.delivery,
    ...(shown.incident === leaderUnreachable && { problem: 'Records fail before an unreachable leader is detected' }),
    severity: fails(shown) ? 'notable' : 'fine',
    keys: [...new Set([...keys, ...about])],
    sentence: [`${describeRun(shown)} The producer has `, ...joinWithAnd(values), '.'],
    ...(line !== undefined && { line }),
  }
  return withEvidence(finding, shown, section)
}

/** The file's values, and the fixes of those that librdkafka rejects. */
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
  const isOpen = section.unseen || section.unresolved?.some((key) => simulatedKeyOf(config, key))
  if (isOpen)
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
