// The interface of a lab. Shared code accesses labs only through it. A lab is a folder next to this file and an entry
// in index.ts. `src/README.md` explains how to add one.

import { assert } from '../core/assert.ts'
import type { Simulation } from '../core/engine/simulation.ts'
import type { LaneGroup, Tone } from '../core/lanes/lane.ts'
import type { LaneBuilder } from '../core/lanes/laneBuilder.ts'
import type { RichTextParts } from '../core/text/richText.ts'
import type { DecidedBy, RuleText } from '../core/trace/rules.ts'
import type { Trace } from '../core/trace/trace.ts'
import type { Release } from '../kafka/releases.ts'
import type { Component, Value } from '../kafka/settings/types.ts'
import type { ResultCard } from '../results/card.ts'
import type {
  ArmedTimer,
  CauseLink,
  Compared,
  ComparedVariant,
  DecidingFactor,
  Headline,
  ResultDifference,
  ShortResult,
  VariantResult,
} from '../results/result.ts'
import type { Sequence } from '../results/sequence.ts'
import type { Fault, FaultField, FaultKind, FaultWording, LosableMessage } from '../scenario/faults.ts'
import type { Reader } from '../scenario/parse/reader.ts'
import type { Preset } from '../scenario/preset.ts'
import type { Node, Scenario, SwitchName, Variant, Workload } from '../scenario/scenario.ts'
import { labs } from './index.ts'

/** Everything that the page and the CLI need from a lab, except its details, its React panels and its simulation. */
export type Lab = {
  /** Its name in scenarios and links. */
  readonly name: string
  readonly form: LabForm
  readonly behavior: LabBehavior
  readonly faults: LabFaults
  /** The presets in the menu. The lab opens with the first. */
  readonly presets: readonly Preset[]
  /** Earlier revisions of presets. Old links refer to them. */
  readonly formerPresets?: readonly Preset[]
  readonly results: LabResults
  readonly events: LabEvents
  /** The legend of the timeline: a tone, and its meaning in one or two words. */
  readonly legend: readonly (readonly [tone: Tone, meaning: string])[]
  /** Builds all lanes on the page, when a partial lane group is not enough. */
  allLanes?(trace: Trace, input: RunInput): LaneGroup
  /** A related lab that a scenario can be converted to, if any. */
  readonly sibling?: { readonly name: string; convert(scenario: Scenario): Scenario }
}

/** Parses, serializes and compiles the lab-specific part of a scenario. */
export type LabForm = {
  /** The kinds of `world.workload` that belong to it. */
  readonly workloads: readonly Workload['kind'][]
  /** The fields of the world that the lab uses: all that a client needs, only nodes and latency, or none. */
  readonly world: 'all' | 'nodes' | 'none'
  /** The fields that a variant can override, besides settings and behavior. */
  readonly variantWorld: readonly (keyof NonNullable<Variant['world']>)[]
  /** The component whose settings apply to a workload. */
  componentOf(workload: Pick<Workload, 'kind'>): Component
  /** Oldest first. An entry also covers its patch releases (`listedRelease`). */
  readonly releases: readonly Release[]
  /** Releases that are listed but not supported, with the reason. A label is `2.0` or `2.8 to 3.2`. */
  readonly notOffered: readonly { readonly label: string; readonly reason: string }[]

  /** Extra notes on a variant's settings, each with a short label and a sentence. */
  settingMarks?(scenario: Scenario, variant: number): readonly SettingMark[]
  /** The n-th node (1-based) with default values. */
  freshNode(n: number): Node
  /**
   * These parse the nodes and the workload from untrusted input, and report problems to `reader`. If they access the
   * input only through `reader`, files get defaults, any letter case and typed numbers.
   */
  readNodes(input: unknown, path: string, reader: Reader): readonly Node[]
  readWorkload(input: unknown, path: string, nodes: readonly Node[], reader: Reader): Workload | undefined
  /** The last instant of the run in ms, if the workload determines it. */
  untilOf?(workload: Workload): number
  /** Updates a workload after nodes were removed. `moved` maps an old node index to the new one. */
  withNodesMoved?(workload: Workload, moved: (node: number) => number, nodes: readonly Node[]): Workload
  /** The path prefixes of form fields that an edit has moved or removed. Invalid text in them is discarded. */
  movedFields?(before: Workload, after: Workload): readonly string[]
  /**
   * These write a workload as link parameters and read it back. `named` is the text after the kind, as in `leader,2`.
   */
  putWorkload(workload: Workload, put: (key: string, value: Value | undefined) => void): void
  takeWorkload(kind: string, named: string | undefined, take: (key: string) => string | undefined): object
  /**
   * A new scenario without faults. It has one variant: the newest release with default settings. Its values are also
   * the defaults of files, so changing them changes what existing files mean.
   */
  newScenario(): Scenario
  /** Compiles a variant into run input, which only the lab's engine reads. The scenario must have passed `parse`. */
  compile(scenario: Scenario, variant: number, rowLimit?: number): RunInput
}

export type RunInput = object

export type SettingMark = {
  readonly key: string
  readonly text: string
  readonly says: string
  /** The setting has no effect in this variant. */
  readonly isUnused?: true
}

/** Kafka's behavior as named switches, with one set of values per release. */
export type LabBehavior = {
  /** By name, in the order of the form. */
  readonly switches: { readonly [name: string]: BehaviorSwitch }
  /** The switches of a release, in a fixed order. An unsupported release falls back to the newest one. */
  switchesOf(kafka: string): readonly SwitchName[]
  /** The value of a switch in a release. */
  valueIn(kafka: string, name: SwitchName): string | boolean | undefined
  /** A combination of switches to try, for the behavior dialog: `X without Y`. */
  readonly example?: string
  /** The heading of a switch, if switches are grouped. */
  groupOf?(name: SwitchName): string
  /** False if a switch has no effect in this lab. It is then listed only when set. Defaults to true. */
  counts?(name: SwitchName): boolean
}

export type BehaviorSwitch<Value = string | boolean> = { readonly label: string; readonly values: readonly Value[] }

/** What a switch decides. */
export type SwitchTexts = {
  /** One sentence. */
  readonly help: string
  /** Where Kafka implements the behavior, and the change that introduced it. */
  readonly source: string
}

export type LabFaults = {
  /** The fault kinds, each with its kind-specific fields. */
  readonly kinds: { readonly [kind in FaultKind]?: readonly FaultField[] }
  /** Kinds that are instantaneous and have no end time. */
  readonly momentary: readonly FaultKind[]
  readonly messages: readonly LosableMessage[]
  /** The default kind of a new fault. */
  readonly usual: FaultKind
  /** False if a kind is valid but has no effect in this lab. Defaults to true. */
  offered?(kind: FaultKind): boolean
  /** The kinds that do not read as something that a host does from one time to another. */
  readonly wording?: { readonly [kind in FaultKind]?: FaultWording }
  /** The lab's term for a host. */
  readonly host: 'broker' | 'node' | 'consumer'
  /** The details of a fault, such as `to broker` or `by ARP`. Empty if there are none. */
  details(fault: Fault): string
  /** Remarks on things that are easy to miss in the fault list, such as a fault with no effect. */
  remarks(scenario: Scenario): readonly { readonly fault: number; readonly says: string }[]
}

/** Computes and describes the results of runs. */
export type LabResults = {
  /** How a result is shown, where that differs from `defaultCard`. */
  readonly card?: Partial<ResultCard>
  resultOf(trace: Trace, scenario: Scenario, variant: number): VariantResult
  /** A sentence on what the figure of `resultOf` measures, if that can differ from the figure of `shortResults`. */
  describeMeasure?(scenario: Scenario): string
  /** The result of each variant in a few words. */
  shortResults(scenario: Scenario, traces: readonly Trace[]): readonly ShortResult[]
  /** The headline about any two variants, or about the only one. */
  headline(scenario: Scenario, traces: readonly Trace[], first: ComparedVariant, second?: ComparedVariant): Headline
  /** The difference between any two variants' runs. */
  difference(scenario: Scenario, traces: readonly Trace[], first: number, second: number): ResultDifference
  /** The event to show first. It belongs to one of the compared variants. */
  firstEvent(
    scenario: Scenario,
    traces: readonly Trace[],
    compared: Compared,
  ): { readonly variant: number; readonly row: number } | undefined
}

/** The headline figures in ms, by variant and seed. Undefined if the measured event did not occur. */
export type Headlines = readonly (readonly (number | undefined)[])[]

/** Describes, explains and compares events. */
export type LabEvents = {
  sentence(trace: Trace, row: number): string
  /** The chain of causes, the event itself first. */
  causes(trace: Trace, row: number, scenario: Scenario, variant: number): readonly CauseLink[]
  /** What decided the duration of the wait that ended with this event. */
  decided(trace: Trace, row: number, scenario: Scenario, variant: number): DecidingFactor
  ruleText(trace: Trace, row: number): RuleText
  /** The label for each thing that can decide a wait. */
  readonly deciders: { readonly [owner in DecidedBy]: string }
  /** How to compare two runs. By default, all fields of each event are compared. */
  readonly comparison?: ComparisonRules
  /** Whether the fault that started at event `began` affected anything. By default, any event of its broker counts. */
  isMet?(trace: Trace, began: number): boolean
  /** For labs that count steps instead of time: the name of a step, and its most relevant event. */
  readonly steps?: {
    nameOf(at: number): string
    /** The number of the step at an instant. The start is 0. */
    numberOf(at: number): number
    /** What each step does, in a few words for the axis: `A crashes`. The first entry is step 1. */
    labels?(scenario: Scenario): readonly string[]
    eventAt(
      traces: readonly Trace[],
      at: number,
      variant: number,
    ): { readonly variant: number; readonly row: number } | undefined
  }
}

export type ComparisonRules = {
  /** True for routine loop events that affect nothing else. */
  ignores(kind: number): boolean
  /** The additional values of an event to compare. */
  restOf?(trace: Trace, row: number): readonly number[] | undefined
  /** Classifies an event that comes from the run's input. Undefined if the simulation produced it. */
  given(trace: Trace, row: number): 'faults' | 'starts' | undefined
}

/** The part of a lab that the first screen does not need. The page loads it on demand. */
export type LabDetails = {
  /** How each release differs from the previous one in the list. */
  readonly releaseNotes: { readonly [id: string]: string }
  /**
   * The explanation of a preset's results, in paragraphs. Empty if the scenario is not a preset. `headlines` covers
   * many seeds.
   */
  answer(preset: string, scenario: Scenario, traces: readonly Trace[], headlines?: Headlines): readonly RichTextParts[]
  /** Describes the scenario in lines of text, for the header of a transcript. */
  describe(scenario: Scenario): readonly string[]
  /** The timers that are running at an instant, earliest deadline first. */
  timers(trace: Trace, at: number, scenario: Scenario, variant: number): readonly ArmedTimer[]
  /** The categories for filtering the event list. `topicOf` returns the category of an event kind. */
  readonly topics: readonly string[]
  topicOf(kind: number): string
  /** The singular and plural names of the events that a range summary mentions. `notableOf` classifies an event. */
  readonly notable: readonly (readonly [one: string, many: string])[]
  notableOf(trace: Trace, row: number): string | undefined
  /** A short label for an event that a fault's edge can snap to. Undefined if it cannot snap to this event. */
  snapText(trace: Trace, row: number): string | undefined
  /** The messages and notes for a sequence diagram. By default, they are read from the lanes. */
  sequence?(trace: Trace): Sequence
  /** Writes a custom transcript. The default has one line per event. */
  transcript?(trace: Trace, line: (at: number, who: string, says: string) => void): void
}

/** The part of a lab that runs in a worker. */
export type LabEngine = {
  /** Starts a run from input that the lab has compiled. */
  begin(input: RunInput): Simulation
  /**
   * Starts building the lanes of a finished run. `opens` is what to show first. For the level `main`, a lab that has
   * `allLanes` may leave out the detail lanes.
   */
  lanes(
    trace: Trace,
    input: RunInput,
    level?: 'main' | 'all',
  ): { readonly builder: LaneBuilder; readonly opens?: InitialView }
  /** Plain data for the lab's own panels. It reaches the page together with the trace. */
  panelData?(input: RunInput): unknown
  /** The headline figure in ms, which may vary with the seed. Undefined if the measured event did not occur. */
  headline(trace: Trace, input: RunInput): number | undefined
}

/** What to show first: an event and the time range around it. The variant with the highest `rank` is shown. */
export type InitialView = {
  /** If absent, `results.firstEvent` chooses the event. */
  readonly row?: number
  readonly at: number
  readonly from: number
  readonly to: number
  readonly rank: number
}

const loaded = new Map<string, Lab>()

/** Makes a lab available to `labOf`. */
export function addLab(lab: Lab): void {
  loaded.set(lab.name, lab)
}

/** The labs that are loaded, in the order of their tabs. */
export const loadedLabs = (): readonly Lab[] => labs.flatMap(({ name }) => loaded.get(name) ?? [])

/** The lab of a scenario or a trace. Throws if it has not been loaded (loadPage.ts, loadLabs.ts). */
export function labOf({ lab }: { readonly lab: string }): Lab {
  const found = loaded.get(lab)
  assert(found !== undefined, `the lab ${lab} is not loaded`)
  return found
}

const loadedDetails = new Map<string, LabDetails>()

/** Makes the details of a lab available to `detailsOf`. */
export function addDetails(lab: string, details: LabDetails): void {
  loadedDetails.set(lab, details)
}

export const hasDetails = (lab: string): boolean => loadedDetails.has(lab)

/** The details of the lab of a scenario or a trace. Throws if they have not been loaded (loadDetails.ts). */
export function detailsOf({ lab }: { readonly lab: string }): LabDetails {
  const found = loadedDetails.get(lab)
  assert(found !== undefined, `the details of the lab ${lab} are not loaded`)
  return found
}

/** The loaded lab that has this workload kind. */
export const labOfWorkload = (kind: string): Lab | undefined =>
  loadedLabs().find(({ form }) => form.workloads.some((each) => each === kind))

/** The lab that reads unchecked input: the one that has its workload, else the one that it names, else the first. */
export const labOfInput = (name: unknown, kind = ''): Lab =>
  labOfWorkload(kind) ?? loadedLabs().find((lab) => lab.name === name) ?? loadedLabs()[0]

/** The component whose settings apply to a workload. */
export const componentOf = (workload: Workload): Component =>
  labOfWorkload(workload.kind)?.form.componentOf(workload) ?? 'producer'

/** The behavior of the loaded lab that has this switch. */
export function behaviorWith(name: SwitchName): LabBehavior {
  const found = loadedLabs().find(({ behavior }) => Object.hasOwn(behavior.switches, name))
  assert(found !== undefined, `no loaded lab has the switch ${name}`)
  return found.behavior
}
