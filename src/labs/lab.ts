// What shared code needs of a lab, and the only way in which it reaches one. A lab is a folder beside this file and an entry in index.ts;
// `README.md` in `src` says how to add one.

import { assert } from '../core/assert.ts'
import type { Simulation } from '../core/engine/simulation.ts'
import type { LaneBuilder } from '../core/lanes/laneBuilder.ts'
import type { RichTextParts } from '../core/text/richText.ts'
import type { DecidedBy, RuleText } from '../core/trace/rules.ts'
import type { Trace } from '../core/trace/trace.ts'
import type { Release } from '../kafka/releases.ts'
import type { Component, Value } from '../kafka/settings/types.ts'
import type { ResultCard } from '../results/card.ts'
import type { ArmedTimer, CauseLink, DecidingFactor, ResultDifference, VariantResult } from '../results/result.ts'
import type { Fault, FaultField, FaultKind, LosableMessage } from '../scenario/faults.ts'
import type { Reader } from '../scenario/parse/reader.ts'
import type { Preset } from '../scenario/preset.ts'
import type { Node, Scenario, SwitchName, Variant, Workload } from '../scenario/scenario.ts'
import { labs } from './index.ts'

/** All that the page and the command line need of a lab, without React and without its simulation. */
export type Lab = {
  /** Its name in scenarios and links. */
  readonly name: string
  readonly form: LabForm
  readonly behavior: LabBehavior
  readonly faults: LabFaults
  /** Offered presets, the first of which the lab opens with. */
  readonly presets: readonly Preset[]
  /** Earlier revisions of presets. Old links refer to them. */
  readonly formerPresets?: readonly Preset[]
  readonly results: LabResults
  readonly events: LabEvents
  /** The same question in a neighboring lab, where there is one. */
  readonly sibling?: { readonly name: string; convert(scenario: Scenario): Scenario }
}

/** Its part of a scenario: what is read, written and compiled. */
export type LabForm = {
  /** The kinds of `world.workload` that belong to it. */
  readonly workloads: readonly Workload['kind'][]
  /** What its scenarios have of the shared world: all that a client's run needs, only nodes and their latency, or nothing. */
  readonly world: 'all' | 'nodes' | 'none'
  /** What a variant may have of its own, besides settings and behavior. */
  readonly variantWorld: readonly (keyof NonNullable<Variant['world']>)[]
  /** Whose settings count for a workload. */
  componentOf(workload: Pick<Workload, 'kind'>): Component
  /** Oldest first. */
  readonly releases: readonly Release[]
  /** What sets a release apart from the one listed before it. */
  readonly releaseNotes: { readonly [id: string]: string }
  /** Releases that are named and not offered, with the reason. */
  readonly notOffered: readonly { readonly label: string; readonly reason: string }[]
  /** The settings that its runs depend on, in the order of its form, and those of them that its scenarios are about (absent: all). */
  readonly settings: readonly string[]
  readonly mainSettings?: readonly string[]
  /** What else is to be said of settings of a variant, in a few words and in a sentence. */
  settingMarks?(scenario: Scenario, variant: number): readonly SettingMark[]
  /** The n-th node, counted from 1, as it comes. */
  freshNode(n: number): Node
  /** Reads nodes and workload from anything; what is wrong goes to the reader. */
  readNodes(input: unknown, path: string, reader: Reader): readonly Node[]
  readWorkload(input: unknown, path: string, nodes: readonly Node[], reader: Reader): Workload | undefined
  /** The last instant of a run where it follows from the workload, in ms. */
  untilOf?(workload: Workload): number
  /** A workload once nodes were removed. `moved`: where a node is now. */
  withNodesMoved?(workload: Workload, moved: (node: number) => number, nodes: readonly Node[]): Workload
  /** The path prefixes of form fields that an edit has moved or removed. Invalid text in them is discarded. */
  movedFields?(before: Workload, after: Workload): readonly string[]
  /** Writes a workload as pieces of a link, and reads it back. `named`: what stands behind the kind, as in `leader,2`. */
  putWorkload(workload: Workload, put: (key: string, value: Value | undefined) => void): void
  takeWorkload(kind: string, named: string | undefined, take: (key: string) => string | undefined): object
  /** A healthy scenario to begin with: one variant, the newest release at its defaults. */
  newScenario(): Scenario
  /** What the run of a variant takes: only the lab's own engine looks inside. The scenario has passed `parse`. */
  compile(scenario: Scenario, variant: number, rowLimit?: number): RunInput
}

export type RunInput = object

export type SettingMark = { readonly key: string; readonly text: string; readonly says: string }

/** How Kafka behaves, as named switches, a row a release. */
export type LabBehavior = {
  /** By name, in the order of the form. */
  readonly switches: { readonly [name: string]: BehaviorSwitch }
  /** The switches that a release has, in a fixed order; those of the newest one where the release is not offered. */
  switchesOf(kafka: string): readonly SwitchName[]
  /** A switch as a release has it. */
  valueIn(kafka: string, name: SwitchName): string | boolean | undefined
  /** The heading that a switch stands under, where there are several. */
  groupOf?(name: SwitchName): string
  /** False for a switch that makes no difference in this lab: it is listed only where it is set. Absent: each does. */
  counts?(name: SwitchName): boolean
}

export type BehaviorSwitch<Value = string | boolean> = { readonly label: string; readonly values: readonly Value[] }

/** What a switch decides. */
export type SwitchTexts = {
  /** One sentence. */
  readonly help: string
  /** Where Kafka decides it, and the change that brought it. */
  readonly source: string
}

export type LabFaults = {
  /** What can go wrong, with the fields that each kind has besides those of every fault. */
  readonly kinds: { readonly [kind in FaultKind]?: readonly FaultField[] }
  /** Kinds that happen in a moment and have no end. */
  readonly momentary: readonly FaultKind[]
  readonly messages: readonly LosableMessage[]
  /** What a new fault is until somebody says otherwise. */
  readonly usual: FaultKind
  /** False for a kind that is understood, but has no effect in this lab. Absent: each has. */
  offered?(kind: FaultKind): boolean
  /** What the machines are called. */
  readonly host: 'broker' | 'node'
  /** What a fault is beyond its kind, as `to broker` or `by ARP`; empty: nothing. */
  details(fault: Fault): string
  /** What a person may not see at once in a list of faults, such as one that does nothing. */
  remarks(scenario: Scenario): readonly { readonly fault: number; readonly says: string }[]
}

/** What a run came to. */
export type LabResults = {
  /** How a result is shown, where that differs from `defaultCard`. */
  readonly card?: Partial<ResultCard>
  resultOf(trace: Trace, scenario: Scenario, variant: number): VariantResult
  /** The difference between two variants' runs. */
  difference(scenario: Scenario, traces: readonly Trace[], first: number, second: number): ResultDifference
  /** The answer to a preset's question, a paragraph a thought; none where the scenario is no preset's. `headlines`: over many seeds. */
  answer(preset: string, scenario: Scenario, traces: readonly Trace[], headlines?: Headlines): readonly RichTextParts[]
  /** What is simulated, in lines: the head of a transcript. */
  describe(scenario: Scenario): readonly string[]
  /** The event that a reader should see first. */
  firstEvent(
    scenario: Scenario,
    traces: readonly Trace[],
  ): { readonly variant: number; readonly row: number } | undefined
}

/** Headlines by variant and seed, in ms; undefined where it never came. */
export type Headlines = readonly (readonly (number | undefined)[])[]

/** What an event says, why it happened, and how it is told apart from others. */
export type LabEvents = {
  sentence(trace: Trace, row: number): string
  /** The chain of causes, the event itself first. */
  causes(trace: Trace, row: number, scenario: Scenario, variant: number): readonly CauseLink[]
  /** Who decided how long the wait was that ended with an event. */
  decided(trace: Trace, row: number, scenario: Scenario, variant: number): DecidingFactor
  ruleText(trace: Trace, row: number): RuleText
  /** How it is said who decided. */
  readonly deciders: { readonly [owner in DecidedBy]: string }
  /** The timers that are armed at an instant, the first to fire first. */
  timers(trace: Trace, at: number, scenario: Scenario, variant: number): readonly ArmedTimer[]
  /** What the list of events can be limited to, and to which of it each kind of event belongs. */
  readonly topics: readonly string[]
  topicOf(kind: number): string
  /** Kinds of events worth naming where a range is summed up, one of it and many, and which of them an event is. */
  readonly notable: readonly (readonly [one: string, many: string])[]
  notableOf(trace: Trace, row: number): string | undefined
  /** What the edge of a fault can be put to, in a word; undefined: not to this event. */
  snapText(trace: Trace, row: number): string | undefined
  /** What tells two runs apart, where that is not all facts of an event. */
  readonly comparison?: ComparisonRules
  /** Whether anything met a fault that began with an event, where that is not each event of its broker. */
  isMet?(trace: Trace, began: number): boolean
  /** Writes a run line by line, where that is not a line an event. */
  transcript?(trace: Trace, line: (at: number, who: string, says: string) => void): void
  /** Where instants are steps: what a step is called, and the event that tells most of it. */
  readonly steps?: {
    nameOf(at: number): string
    eventAt(
      traces: readonly Trace[],
      at: number,
      variant: number,
    ): { readonly variant: number; readonly row: number } | undefined
  }
}

export type ComparisonRules = {
  /** Habits of a loop that nobody else acts on. */
  ignores(kind: number): boolean
  /** The further values of an event that count. */
  restOf?(trace: Trace, row: number): readonly number[] | undefined
  /** What a run is given and does not do by itself. */
  given(trace: Trace, row: number): 'faults' | 'starts' | undefined
}

/** The part of a lab that runs in a worker. */
export type LabEngine = {
  /** Begins the run of an order that the lab has compiled. */
  begin(order: RunInput): Simulation
  /** Begins to make the lanes of a finished run. `opens`: what to see of it first. */
  lanes(trace: Trace, order: RunInput): { readonly builder: LaneBuilder; readonly opens?: InitialView }
  /** Plain data for the lab's own panels. It reaches the page together with the trace. */
  panelData?(order: RunInput): unknown
  /** The figure that may vary with the seed, in ms; undefined: it never came. */
  headline(trace: Trace, order: RunInput): number | undefined
}

/** What a reader should see first: the event, the part of the run around it, and how much it tells beside what other variants have. */
export type InitialView = {
  readonly row: number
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

/** The lab that a kind of workload belongs to, of those that are loaded. */
export const labOfWorkload = (kind: string): Lab | undefined =>
  loadedLabs().find(({ form }) => form.workloads.some((each) => each === kind))

/** The lab that reads unchecked input: the one that has its workload, else the one that it names, else the first. */
export const labOfInput = (name: unknown, kind = ''): Lab =>
  labOfWorkload(kind) ?? loadedLabs().find((lab) => lab.name === name) ?? loadedLabs()[0]

/** Whose settings count for a workload. */
export const componentOf = (workload: Workload): Component =>
  labOfWorkload(workload.kind)?.form.componentOf(workload) ?? 'producer'

/** The behavior that a switch is part of, whichever loaded lab has it. */
export function behaviorWith(name: SwitchName): LabBehavior {
  const found = loadedLabs().find(({ behavior }) => Object.hasOwn(behavior.switches, name))
  assert(found !== undefined, `no loaded lab has the switch ${name}`)
  return found.behavior
}
