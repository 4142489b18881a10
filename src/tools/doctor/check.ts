// The interface of a check, and of a lab's part in the configuration check. Times are in ms.

import type { Fact, FrameworkId } from '../../analysis/configFiles/context.ts'
import type { ConfigWithQuorum } from '../../analysis/configFiles/quorum.ts'
import type { ConfigInput, Default, Section } from '../../analysis/configFiles/types.ts'
import type { Run } from '../../analysis/results/run.ts'
import type { Reading } from '../../base/core/measure.ts'
import type { RichText } from '../../base/core/text/richText.ts'
import type { Trace } from '../../base/core/trace/trace.ts'
import { ASSUMED_HANDSHAKE_MS, ASSUMED_IDLE_LIMIT_MS, SLOW_RECORD_MS } from '../../base/kafka/assumedTimes.ts'
import type { WrapperId } from '../../base/kafka/librdkafka/wrappers.ts'
import type { ConfigComponent, GivenConfig, Settings } from '../../base/kafka/verdicts/types.ts'
import type { Experiment, Trial, TrialResult } from '../../base/runs/trial.ts'
import type { Scenario, Variant } from '../../base/scenario/scenario.ts'

/** What a file does not tell. A sentence that depends on one of these names it. */
export type Assumptions = {
  /** One way. */
  readonly latency: number
  /** TCP, TLS and SASL together. */
  readonly handshake: number
  /** When a load balancer or NAT forgets an idle connection. */
  readonly idleLimit: number
  readonly timePerRecord: number
  /** When the application itself sends a record again. */
  readonly resendAfter?: number
}

/** The upper limit of each assumption. */
export const MAX_ASSUMED_MS = 86_400_000

export const defaultAssumptions: Assumptions = {
  latency: 5,
  handshake: ASSUMED_HANDSHAKE_MS,
  idleLimit: ASSUMED_IDLE_LIMIT_MS,
  timePerRecord: SLOW_RECORD_MS,
}

/** What the checks know about one client, broker or topic of a file. */
export type Configuration = ConfigWithQuorum & {
  readonly assumed: Assumptions
  /** Present if the client is librdkafka: the file's name for each id in `given` (librdkafka/configuration.ts). */
  readonly librdkafka?: { readonly [id: string]: string } | undefined
  /** The library around librdkafka. `given` has the values that it passes on. */
  readonly wrapper?: WrapperId | undefined
  /** The keys whose value is not in the file, such as a placeholder. */
  readonly unresolved?: readonly string[] | undefined
  /** The other components in the same file, without the servers of other clusters. */
  readonly others: readonly GivenConfig[]
  /** The values of a framework or an image. `given` includes those that the file does not override. */
  readonly defaults?: readonly Default[]
  /** The size of the cluster. Absent if it is unknown. */
  readonly brokers?: Fact<number> | undefined
  /** The number of controllers that a chart or an operator deploys. */
  readonly controllers?: number | undefined
  readonly framework?: FrameworkId
  /** Its framework polls while the application processes records. */
  readonly keepsPolling?: boolean
  /** The only bootstrap server is an IP address or the client's own host. */
  readonly hasOneBootstrapServer?: boolean
  readonly hasUnknownImage?: boolean
  /** The keys only look like Kafka's (configFiles/conventions.ts). */
  readonly isGuessed?: boolean
  /** The simulated time from the failure of a leader until its partition has a new one. */
  readonly failover?: number | undefined
}

/** Both functions reject if a simulation fails. */
export type CheckRunner = {
  (scenario: Scenario): Promise<Run>
  trials(trials: readonly Trial[]): Promise<readonly TrialResult[]>
}

export const severities = ['broken', 'risky', 'notable', 'fine'] as const
export type FindingSeverity = (typeof severities)[number]

export const isAtLeast = (severity: FindingSeverity, least: FindingSeverity): boolean =>
  severities.indexOf(severity) <= severities.indexOf(least)

/** Without a value, the key is removed. */
export type SettingChange = { readonly key: string; readonly value?: string }

export type Fix = {
  readonly changes: readonly SettingChange[]
  /** A step outside the file, as a sentence: `Upgrade to Kafka 4.0.` */
  readonly action?: string
  /** `verdict`: Kafka accepts it, and no run shows its effect. */
  readonly verifiedBy: 'run' | 'verdict'
}

/** What a check has found: the settings are broken, risky, notable or fine. */
export type CheckResult = {
  readonly severity: FindingSeverity
  /** What goes wrong, if the problem of its check does not say it. */
  readonly problem?: string | undefined
  /** The settings concerned. The first that the file sets gives the line. */
  readonly keys: readonly string[]
  /** Other settings that take part. The page marks their lines too, but they do not decide the severity. */
  readonly relatedKeys?: readonly string[]
  /** The number of brokers, if the result holds only for that number. The title and the headline state it. */
  readonly brokers?: number
  readonly sentence: RichText
  /** The part of the sentence that says when the finding may not hold. The page shows it beside the picture. */
  readonly doubt?: string
  /** A scenario whose run shows the result. */
  readonly scenario?: Scenario | undefined
  /** Why no run shows it. */
  readonly noRun?: string
  /** The only run that could show it has more brokers than the file, so no other run stands in. */
  readonly needsMoreBrokers?: true
  readonly fix?: Fix | undefined
  /** Why no fix is offered. */
  readonly noFix?: string
  /** What happens with the fix. */
  readonly withFix?: RichText | undefined
  /** What somebody who applies the fix must know, and no table shows. The `withFix` of a finding ends with it. */
  readonly caveat?: string | undefined
  /** The file beside its fix, if a search has found that. Its table has the cost of the fix (fixCosts.ts). */
  readonly comparison?: Scenario | undefined
  /** That cost as a sentence, once the table has run. `withFix` then ends with it. */
  readonly tableCost?: string
}

export const NO_FIX_FOUND = 'None of the tried changes helps, so no fix is offered.'

export type CheckTexts = {
  readonly id: string
  /** Fits every severity: `Retries and the delivery timeout`. */
  readonly title: string
  /** What goes wrong, as the title of a finding that is not fine: `A record has no time for a retry`. */
  readonly problem: string
  readonly rule: string
  /** Kafka's class and method, or the KIP. */
  readonly source: string
}

/** The result of a check, together with the texts of that check. */
export type Finding = CheckTexts & CheckResult

/** One question about a configuration, such as whether the delivery timeout leaves time for a retry. */
export type Check = CheckTexts & {
  readonly components: readonly ConfigComponent[]
  /** Why it is not run for a producer or a consumer of librdkafka, as a sentence. Without it, both libraries get the check. */
  readonly javaOnly?: string
  /** It is left out if the fix of another finding, which is no less severe, changes its setting. */
  readonly yieldsToOthers?: true
  /** A risky finding stays risky if it comes from defaults alone, because they do not fit the cluster. */
  readonly judgesDefaults?: true
  /** Kafka accepts `config`. Returns undefined if the check does not apply. */
  examine(config: Configuration): Experiment<CheckResult | undefined>
}

/** A world with its faults, in which configurations are compared. */
export type Setup = Pick<Scenario, 'lab' | 'title' | 'seed' | 'until' | 'world'> & {
  /** The id of the measure that shows the finding, if that is not the most serious one. */
  readonly comparedOn?: string
  /** The settings to simulate, if not the given ones. Those that the lab lacks are left out. */
  settings?(config: Configuration): Settings
  /** False for a setting of the lab that cannot affect this run. */
  uses?(key: string): boolean
  /** For settings that the lab expresses otherwise, such as by another fault or a behavior switch. */
  adapt?(config: Configuration): Partial<Pick<Variant, 'world' | 'knobs' | 'name' | 'kafka'>>
}

/** The readings of a run. A check uses only those that apply to its scenario. */
export type AllReadings = { readonly [id: string]: Reading }

/** `statement` is a sentence about the run. */
export type SmokeResult = { readonly works: boolean; readonly statement: string }

/** A run that every usable configuration passes. */
export type SmokeTest = Setup & { measure(trace: Trace, scenario: Scenario, measured: AllReadings): SmokeResult }

/** The name of the only variant in a smoke test of a fix. */
export const CORRECTED = 'your corrected configuration'

/** The review of a system that has the settings of a file. */
export type FileReview = {
  /** It opens as its review. */
  readonly system: Scenario
  /** The ids of the review's failures that are known to fail. Others may fail too. */
  readonly failing: readonly string[]
  /** The worst result of those failures, for the headline: "records fail" and " if a follower stalls". Undefined if none fails. */
  readonly worst?: { readonly harm: string; readonly when: string } | undefined
  /** The defaults of the producer's timeouts with which none of those failures fails, by their ids. Empty if that does not help. */
  readonly saferDefaults: ReadonlyMap<string, string>
  /** The IDs of the checks that ask the same as one of those failures. Their result is not reported as fine. */
  readonly overrules: readonly string[]
  readonly says: string
}

/**
 * A risk that comes with the defaults, a setup for development, or a misleading name. It is no mistake of the file, so it
 * is not a finding, and changes no verdict or exit code. `scenario` is an example of it.
 */
export type SectionRemark = { readonly says: string; readonly scenario?: Scenario | undefined }

export type LabDoctor = {
  readonly checks: readonly Check[]
  /** Each returns undefined if its remark does not apply to the section. */
  readonly remarks?: readonly ((section: Section, config: Configuration) => SectionRemark | undefined)[]
  /** Empty if the lab is not about the component. */
  smokeTests(config: Configuration): readonly SmokeTest[]
  /** The fault that hurts this component most. Undefined if the lab is not about the component. */
  baseline(config: Configuration): Setup | undefined
  /** Measures `Configuration.failover` for the other labs. Undefined if the lab cannot simulate the file's brokers. */
  failover?(config: Configuration): Experiment<number | undefined>
  /** Undefined if the review simulates none of the file's settings, or if it would lack one that matters. */
  review?(
    input: ConfigInput,
    options: { readonly kafka: string; readonly latency: number | undefined },
    run: CheckRunner,
  ): Promise<FileReview | undefined>
}

declare module '../../base/scenario/labs.ts' {
  interface LabParts {
    readonly doctor: LabDoctor
  }
}
