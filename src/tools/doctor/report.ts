// The result of a configuration check: plain data for the page and the output formats.

import type { ConfigWithQuorum } from '../../analysis/configFiles/quorum.ts'
import type { FileContext, InputNote, Section } from '../../analysis/configFiles/types.ts'
import type { RichText } from '../../base/core/text/richText.ts'
import type { Verdict } from '../../base/kafka/verdicts/types.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { Assumptions, FileReview, Finding, FindingSeverity, SectionRemark } from './check.ts'

export type Options = {
  /** The version of librdkafka. Default: the newest one with rules. */
  readonly librdkafka?: string | undefined
  /** The IDs or names of the checks whose findings are left out. */
  readonly ignore?: readonly string[] | undefined
  /** Default: the guessed release. */
  readonly kafka?: string | undefined
  /** The release to upgrade to. */
  readonly to?: string | undefined
  readonly assumed?: Partial<Assumptions>
  /** The servers in the files that are checked together with this one. They can be the controllers of its brokers. */
  readonly otherServers?: readonly ConfigWithQuorum[]
}

export type Bar = {
  readonly label: string
  readonly key?: string
  /** Undefined if nothing limits it. */
  readonly ms: number | undefined
  readonly origin: 'file' | 'default' | 'adjusted' | 'derived'
  /** How it conflicts with the bar that bounds it, in a few words. */
  readonly conflict?: string
  /** The bars that it bounds. */
  readonly inside: readonly Bar[]
}

/** One call or timer, such as `send()`. */
export type BarGroup = { readonly title: string; readonly worstCase: string; readonly bars: readonly Bar[] }

/** A setting that the file has or that Kafka adjusts. */
export type SettingLine = {
  readonly key: string
  readonly status: 'accepted' | 'adjusted' | 'rejected' | 'unknown' | 'ignored' | 'not checked'
  readonly line?: number
  readonly given?: string
  readonly used?: string
  readonly says?: string
  /** Where the value comes from: its name in the file if that is not the key, or who sets it by default. */
  readonly from?: string
}

/** A risky finding of a guessed section has this mark if it is broken as soon as its keys reach Kafka as written. */
export type MayBeBroken = { readonly mayBeBroken?: true }

export type ReportedFinding = Finding &
  MayBeBroken & {
    readonly line?: number
    readonly diff?: string
    /** The findings that it joins because 1 change resolves them, each with its own sentence and run. It has the first one's run. */
    readonly parts?: readonly ReportedFinding[]
  }

/** The lines of the settings that a finding is about or that its fix changes. Its own line comes first. */
export function linesAbout(
  { line, keys, relatedKeys = [], fix }: ReportedFinding,
  section: Section | undefined,
): number[] {
  const all = [...keys, ...relatedKeys, ...(fix?.changes ?? []).map(({ key }) => key)]
  const entries = section ? [...section.entries, ...section.ignored].filter(({ key }) => all.includes(key)) : []
  return [...new Set([line, ...entries.map((entry) => entry.line)])].flatMap((each) => each || [])
}

export type UpgradeChange = MayBeBroken & {
  readonly kind: 'verdict' | 'default' | 'range' | 'behavior'
  /** The settings concerned. The first that the file sets gives the line. */
  readonly keys?: readonly string[]
  readonly severity: FindingSeverity
  readonly sentence: RichText
  readonly line?: number
  readonly scenario?: Scenario
}

export type SectionReport = {
  readonly section: Section
  readonly headline: string
  readonly severity: FindingSeverity
  readonly verdict: Verdict
  readonly settings: readonly SettingLine[]
  readonly bars: readonly BarGroup[]
  /** The most severe first, including those that are fine. */
  readonly findings: readonly ReportedFinding[]
  readonly upgrade: readonly UpgradeChange[]
  /** Absent before the runs, and if there are none. */
  readonly remarks?: readonly SectionRemark[]
}

/** A section's report before its findings are weighed. */
export type SectionDraft = Omit<SectionReport, 'headline' | 'severity'>

/** All fixes of a report as one change of the file. */
export type CombinedFix = {
  /** The hunks of a unified diff without context. Text that can hold a secret is `…`. */
  readonly diff: string
  /** What the check of the changed file has found, and which fixes are left out. */
  readonly says: string
}

export type Report = {
  readonly context: FileContext
  /** Absent before the runs, and if there is no fix. */
  readonly fix?: CombinedFix
  /** Absent before the runs, and if the file has no review. */
  readonly review?: FileReview
  /** The version whose rules apply, if the library is librdkafka. */
  readonly librdkafka?: string
  /** The chosen version of librdkafka, if that is another. */
  readonly approximated?: string | undefined
  /** Which known releases replace unknown ones, in sentences. Absent if all are known. */
  readonly caveats?: readonly string[]
  readonly kafka: string
  readonly to?: string
  /** False before the runs. */
  readonly complete: boolean
  readonly sections: readonly SectionReport[]
  readonly notes: readonly InputNote[]
  /** What could not be checked: a component that the release lacks, or a run that failed. */
  readonly failures: readonly string[]
}

/** Returns the worst harm to records in the review of the file, if the section's settings take part in writes. */
export const findHarmInReview = ({ component }: Section, { review }: Pick<Report, 'review'>): FileReview['worst'] =>
  ['producer', 'topic', 'broker'].includes(component) ? review?.worst : undefined

/** Whether the combined diff differs from the diff of 1 finding. */
export function hasSeveralFixes({ sections, fix }: Report): boolean {
  const changedLines = (diff = ''): number => diff.match(/^[-+]/gm)?.length ?? 0
  const [first, second] = sections.flatMap(({ findings }) => findings).filter((finding) => finding.fix)
  return second !== undefined || (fix !== undefined && changedLines(fix.diff) !== changedLines(first?.diff))
}

/** False for prose or an error message whose first words only look like a key and a value. */
export const hasKnownSettings = ({ sections }: Report): boolean =>
  sections.some(({ settings }) => settings.some(({ status }) => status !== 'unknown'))
