// A review runs one system through all its failures, and finds one set of changes. Times are in ms.

import type { ProposalTable, ProposedChange } from '../../analysis/answer/proposal.ts'
import type { NearMiss } from '../../analysis/results/analysis.ts'
import type { TestedStatus } from '../../analysis/results/notes/untested.ts'
import type { Doubt, Requirement } from '../../analysis/results/requirementTypes.ts'
import type { Case } from '../../analysis/trials/cases.ts'
import type { Reading, Readings } from '../../base/core/measure.ts'
import type { RichText } from '../../base/core/text/richText.ts'
import type { Value } from '../../base/kafka/settings/types.ts'
import type { Experiment } from '../../base/runs/trial.ts'
import type { ReviewDraft } from '../../base/scenario/declared/view.ts'
import type { Fault } from '../../base/scenario/faults.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { SystemDescription } from './systemTypes.ts'

/** A failure on one kind of broker or in one kind of zone. `place` is like `broker 3` or `zone B`. */
export type FailureTarget = { readonly place: string; readonly detail: string; readonly faults: readonly Fault[] }

/** One failure that a review tests the system against, such as "A broker crashes", before it is run. */
export type Failure = {
  /** Stored in links and files, so it never changes: `broker-crashes`. */
  readonly id: string
  /** `A broker crashes`, and a few words that say how: `kill -9`. */
  readonly title: string
  readonly detail: string
  readonly faults: readonly Fault[]
  /**
   * Defined if the system has several kinds of broker or zone that the failure can hit. Their faults differ only in their
   * nodes and zones. `detail` and `faults` are those of one of them.
   */
  readonly targets?: readonly FailureTarget[]
  /** How long its faults last. Infinity if they do not end. Undefined if it has no length that a user can change. */
  readonly length: number | undefined
  /** True if `review.lengths` sets the length. */
  readonly hasOwnLength?: boolean
  /** If defined, only the requirements about these measures apply. */
  readonly measures?: readonly string[] | undefined
  /** It is tested, but shown and counted only if it fails. */
  readonly isListedOnlyIfFailing?: boolean
  /** For a failure of the user's own faults: their indexes in the system. */
  readonly own?: readonly number[]
}

/** The worst tested value of a measure in a failure. */
export type MeasureOutcome = {
  readonly reading: Reading
  readonly where: Case
  /** Of the requirements about this measure. Undefined if there is none. */
  readonly status: TestedStatus | undefined
  /** The run that has this value, with this measure as its own. */
  readonly scenario: Scenario
  /** Of the failure's runs, those that miss a requirement about this measure. */
  readonly failedRuns: number
  /** A requirement about this measure fails by a rule about the settings, although no run misses it. */
  readonly failsByRule: boolean
}

/** What the runs of a failure miss of the user's requirements, although the failure does not test it. */
export type Uncounted = {
  /** The ids of the measures. */
  readonly measures: readonly string[]
  /** `records fail and writes stop for 50 s`. */
  readonly harm: string
  /** A sentence that says why it does not count. */
  readonly reason: string
}

/**
 * A failure with its verdict and its worst values. It sums up many runs at different timings, and grows while they
 * arrive.
 */
export type FailureResult = {
  /** It has the target of the worst run. */
  readonly failure: Failure
  /** Undefined until there is a run. `holds` can still change while `isFinal` is false, so it is no result yet. */
  readonly status: TestedStatus | undefined
  readonly isFinal: boolean
  readonly runs: number
  /** Of those, the runs that miss a requirement. It is 0 in a failure that misses a requirement only by a rule, or that Kafka would not start. */
  readonly failedRuns: number
  /** If it was tried on several brokers or zones, and all those runs have the same one: its name. */
  readonly failedPlace?: string | undefined
  /** It fails by a rule about the settings, although no run misses a requirement. `problems` has the rule. */
  readonly failsByRule: boolean
  /** By the id of the measure. */
  readonly outcomes: { readonly [id: string]: MeasureOutcome | undefined }
  /** A sentence for each requirement that fails, the cause, and each reason why one was not tested. */
  readonly problems: readonly string[]
  /** Those of `problems` that only put a value of `outcomes` into words. */
  readonly amounts?: readonly string[]
  /** The keys of the open settings on which its result depends. */
  readonly open: readonly string[]
  /** Defined if it has run without a problem, but the result depends on something that we do not know. */
  readonly dependence?: Pick<Doubt, 'condition'> | undefined
  /** The few runs of a quick review have met the requirements, and nothing else is in doubt. */
  readonly passesQuickTest?: boolean
  /** Sentences that change the meaning of the result, such as a known difference from real Kafka. */
  readonly caveats: readonly string[]
  /** False until `caveats` are known. */
  readonly hasCaveats: boolean
  /** The system with the failure as it is declared, on its first target. All its cases are made from this. */
  readonly declared: Scenario
  /** The runs of the cases that both today and the changes have. Until they are known, the 2 sides cannot be compared. */
  readonly sharedRuns?: readonly { readonly where: Case; readonly readings: Readings }[] | undefined
  /** A sentence, if one of those runs misses a requirement today although the failure does not miss a requirement. */
  readonly warning?: string | undefined
  /** The worst run. Until there is one, the failure as it is. */
  readonly scenario: Scenario
  readonly uncounted?: Uncounted | undefined
  /** These arrive after the verdict. */
  readonly nearMiss?: NearMiss | undefined
  /** The tested cause of the failure's main result: `request.timeout.ms 30 s`. */
  readonly decidedBy?: RichText | undefined
}

/** A requirement that still fails in a failure with all changes. */
export type Unmet = {
  /** The id of the failure. */
  readonly failure: string
  readonly requirement: string
  /** What remains, and a change of the design that meets it. A document says each once, for all failures that have it. */
  readonly sentences: readonly string[]
  readonly design?: ProposedChange | undefined
}

/** New values, by the ids of their inputs. */
export type Proposal = readonly { readonly id: string; readonly value: Value }[]

export type ReviewAdvice = ProposedChange & {
  /** What the change is proposed for, without a period. It is empty while that is not known. */
  readonly reason: string
  /** For a draft or the user's own values: sentences about the failures whose verdict is worse than today's. */
  readonly warning?: string | undefined
}

/** Its table compares today with all changes. */
export type Changes = ProposalTable & {
  /** True if they are the user's proposal, and not the result of the search. */
  readonly isOwn: boolean
  /** True while the search can still replace them. */
  readonly isDraft: boolean
  readonly proposal: Proposal
  /** Sentences that say why the user's proposal cannot be tested. There is then no advice, and no failure has a run or a status. */
  readonly rejection?: string | undefined
  /**
   * Each names the failure that needs it most. All were tested together. The user's proposal and a draft have 1
   * advice with all their values.
   */
  readonly advice: readonly ReviewAdvice[]
  /** The system with all of them, with 1 variant. */
  readonly system: Scenario
  /** In the same order as the failures without the changes. */
  readonly failures: readonly FailureResult[]
  readonly unmet: readonly Unmet[]
  /** Sentences about further changes, against risks that no failure has. They were not tested. */
  readonly recommended: readonly string[]
}

/**
 * A risk in the user's settings that no requirement covers. The configuration check has found it, or a failure that the
 * user has not added. It changes no verdict.
 */
export type SettingFinding = {
  /** That of the check, or of the failure. */
  readonly id: string
  readonly severity: 'risky' | 'notable'
  /** What goes wrong, as a sentence without its period: `A short pause can get a broker fenced`. */
  readonly problem: string
  /** Sentences with the settings and the figures. */
  readonly text: string
  /** The ids of the inputs concerned. */
  readonly ids: readonly string[]
  /** A run that shows it. */
  readonly scenario: Scenario | undefined
  /** Those new values of the check's fix that a system can have, by the ids of their inputs. */
  readonly values: Proposal
  /** Whether they are the whole fix. */
  readonly isTestable: boolean
  /** The fix in words, as a clause: `set acks=all`. */
  readonly action: string | undefined
}

export type ShownFinding = SettingFinding & {
  /** `open` until the changes have been checked too. A `new` one comes with the user's proposal. */
  readonly fate: 'open' | 'fixed' | 'remains' | 'new'
}

export type VariantReview = {
  readonly name: string
  /** The system with only this variant. */
  readonly system: Scenario
  /** Why Kafka would not start it. Its failures are then not run, and fail. */
  readonly rejection?: string | undefined
  /** Normal operation, and then the worst first. The order is final once all results are. */
  readonly failures: readonly FailureResult[]
  /** The user's proposal, or else ours. Undefined until there is a draft. If nothing changes, it has no advice and the same failures. */
  readonly changes: Changes | undefined
  /** The most severe first. */
  readonly findings: readonly ShownFinding[]
  /** Whether any failure lacks its verdict, also one that is not listed, or the findings are not known yet. */
  readonly isTesting: { readonly today: boolean; readonly changes: boolean }
  /** Sentences about what was assumed, and about what the review leaves out. */
  readonly assumed: readonly string[]
  readonly leftOut: readonly string[]
  /** Sentences about what no recording of real Kafka covers. */
  readonly method: readonly string[]
}

/** The open settings that keep a failure from holding in any run, until the user accepts an assumption or gives a value. */
export type OpenQuestions = {
  /** The names by which they are assumed. */
  readonly keys: readonly string[]
  /** Sentences that say why they are open. Several keys can share one. */
  readonly reasons: readonly string[]
}

export type Review = {
  readonly system: Scenario
  /** The user's own, or else the usual ones. */
  readonly requirements: readonly Requirement[]
  /** The ids of the measures in the table. */
  readonly columns: readonly string[]
  readonly variants: readonly VariantReview[]
  /** They are known before the first run. */
  readonly openSettings: OpenQuestions
  /** What is being done, such as `Testing the causes`. Undefined once nothing more is to do. */
  readonly activity: string | undefined
  /** From 0 to 1. An estimate that never falls. */
  readonly progress: number
  /** The runs behind the verdicts of all failures. */
  readonly runs: number
}

/** A part of the system's summary: `Kafka 3.9`, `6 brokers in 3 zones`. */
export type SystemFact = { readonly main: string; readonly detail: string }

/** What a lab provides for the review of its scenarios. */
export type LabReview = SystemDescription & {
  /** A system with realistic values. */
  readonly usualSystem: Scenario
  /** The ids of the inputs that Settings shows first. */
  readonly mainInputs: readonly string[]
  /** They apply if the system has none. */
  readonly usualRequirements: readonly string[]
  /** The ids of the measures that the list draws as bars. */
  readonly waits: readonly string[]
  /** The failures that a system with 1 variant can have. `lengths` replaces the usual ones, by id. */
  failuresOf(system: Scenario, lengths: ReadonlyMap<string, number>): Failure[]
  /** The ids of all failures that any system can have. */
  readonly failureIds: readonly string[]
  /** Those that are part of running a system, such as a rolling restart. */
  readonly plannedIds: readonly string[]
  /** Those in which systems most often miss their requirements. A draft starts with them. */
  readonly likelyIds: readonly string[]
  /** Those that a system has only if its key `review.with` names them. */
  readonly optionalIds: readonly string[]
  /** Those optional failures that the settings of a system invite. They are run as a warning, which changes no verdict. */
  warningIdsOf(system: Scenario): string[]
  /** What the example's review arrives at, so that the page can open with it. A test compares the two. */
  readonly draftOfExample: ReviewDraft
  factsOf(system: Scenario): SystemFact[]
  /** Sentences, for a system with 1 variant. */
  assumedIn(system: Scenario): string[]
  leftOutOf(system: Scenario): string[]
  /** The system with the values that a review has for the inputs that it leaves out. */
  asReviewed(system: Scenario): Scenario
  /** Why no run of a failure can show that requirements on these measures hold, and what to enter. */
  obstacleIn(system: Scenario, failure: Failure, measures: readonly string[]): string | undefined
  /** Sentences about the scenario of a failure. */
  caveatsAbout(scenario: Scenario): string[]
  /** Sentences for the verdict, about harm that a single failure can do. `required` has the ids of the measures that count. */
  unrequiredRisksOf(system: Scenario, required: readonly string[]): string[]
  /** A sentence without its period that must come before the verdict, because it explains most failures. */
  weakestPointOf(system: Scenario): string | undefined
  /** Removes the consumers, unless the system asks about them. The settings that `ofFiles` has too do not ask. */
  withoutUnaskedConsumers(system: Scenario, ofFiles: Scenario): Scenario
  /** The changes that would remove those caveats. */
  recommendedFor(system: Scenario): string[]
}

declare module '../../base/scenario/labs.ts' {
  interface LabParts {
    readonly review: LabReview | undefined
    /** Runs the configuration check on the settings of a system with one variant. `today` is that system without any changes. It needs the checks of all labs. */
    readonly checkSettings: ((system: Scenario, today: Scenario) => Experiment<SettingFinding[]>) | undefined
  }
}
