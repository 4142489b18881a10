// How a lab declares a kind of fault. The parser, the form, the inputs and all descriptions are built from it.

import { formatDuration } from '../core/text/duration.ts'
import type { Node } from './declared/nodes.ts'
import { DEFAULT_EXTRA_LATENCY, type Fault } from './faults.ts'
import type { FieldSet } from './fields/field.ts'
import type { Scenario } from './scenario.ts'

export type MenuCommand = readonly [command: string, meaning: string]

/** The commands that several labs have. A fault has the same name, whether it hits a broker, a controller, a zone or a consumer. */
export const menuCommands = {
  kill: ['Kill it', 'The process crashes, and its host resets the connections'],
  offline: ['Take it offline', 'It loses power or its network, so nobody gets an error'],
  freeze: ['Freeze it', 'It stands still, as in a long garbage collection'],
  cutLink: ['Cut the link', 'Messages are lost without an error'],
  slowLink: ['Slow down the link', 'Messages take longer'],
} as const satisfies Record<string, MenuCommand>

export type FaultKindRecord = {
  /** What it does, as a verb phrase that follows its host: `is offline`. */
  readonly label: string
  /** The label in earlier releases. A file can give a label as the `kind`, so this one is still accepted. */
  readonly formerLabel?: string | undefined
  /** The label after several hosts: `are offline`. Without one, the label follows `Each of` and their names. */
  readonly plural?: string | undefined
  /** What the names of its inputs call it: `freeze` in `Freeze length`. Without one, they say `fault`. */
  readonly noun?: string | undefined
  /** The name of a variant that differs from the others in this fault: `an offline broker`. By default, it is `noun` with an article. */
  readonly asVariant?: string | undefined
  /** A sentence about what to correct, if it is a mistake in a configuration that no timeout makes up for. */
  readonly correction?: string
  /** Its effect, for the form. */
  readonly help: string
  /** The fault menu offers a usual fault first, as a command with a line on what it means. */
  readonly usual?: MenuCommand | undefined
  /** The command for a fault of a single link, if `usual` is about all links of a node. */
  readonly ofOneLink?: MenuCommand
  /** What it can affect, if that is one of several things that are no hosts, such as the zones. */
  subjects?(scenario: Scenario): readonly FaultSubject[]
  /** More about how it is simulated, and what is left out. */
  readonly modeled?: string
  readonly leavesOut?: string
  /** Its fields other than the node and the times, in their stored order. */
  readonly fields?: FieldSet
  /** Returns the values with which the menu adds it to a node, if the usual ones would have no effect there. */
  valuesFor?(scenario: Scenario, node: number): Partial<Fault>
  /** These fields in a few words. They follow the label. Those of a broker or consumer are put in parentheses. */
  details?(fault: Fault, nodes: readonly Node[]): string | undefined
  /** Returns the zone of a node, which a file can name in place of that zone. */
  zoneOfNode?(node: number, nodes: readonly Node[], workload: object): Fault['zone']
  /** It has no end time. */
  readonly isMomentary?: true
  /** It has an effect only on these kinds of workload. */
  readonly workloads?: readonly string[]
  /** The broker setting that one of its fields stands for. A file can give that in `config.broker` of a variant. */
  readonly brokerSetting?: { readonly key: string; readonly field: string }
  /** The faults of single nodes that it consists of. `nodes` is their number. */
  parts?(fault: Fault, nodes: number): readonly Fault[]
  readonly wording?: FaultWording
}

/** Something that can fail. Its `id` is also that of its lane, and `fields` are those by which a fault names it. */
export type FaultSubject = {
  readonly id: string
  readonly name: string
  readonly fields: Partial<Fault>
  /** It is the controller that is active at the start. A fault that names no controller affects this one. */
  readonly isActiveAtStart?: boolean
}

/** By kind. A new fault has the first kind. */
export type FaultKinds = { readonly [kind: string]: FaultKindRecord }

/** For a kind that does not read as something that a host does from one time to another. */
export type FaultWording = {
  /** What it affects instead of a host, which is also the id of its lane. The fault's `node` is then always 0. */
  readonly target?: string
  /** The field that numbers the target, from 1, if there are several. A zone has a letter instead. A file can give its index as `node`. */
  readonly numberedBy?: keyof Fault
  /** What a fault without that field affects, if it is not number 1: `the initially active controller`. */
  readonly unnumbered?: string
  /** The label of `until` in the form. */
  readonly end: string
  /** What happens and when: `crashes at 6 s and restarts at 9 s`. `format` takes ms. */
  phrase(fault: Fault, format: (time: number) => string): string
}

/** `+100 ms`. */
export const formatExtraLatency = ({ slower = DEFAULT_EXTRA_LATENCY }: Fault): string => `+${formatDuration(slower)}`

/** For a fault that ends a process, which starts again when the fault ends. */
export const restartWording = (verb: string): FaultWording => ({
  end: 'Restarts at',
  phrase: ({ at, until }, format) =>
    `${verb} at ${format(at)}${until === undefined ? '' : ` and restarts at ${format(until)}`}`,
})

/** For a zone or a controller that is offline until the fault ends. */
export const offlineWording: FaultWording = {
  end: 'Back at',
  phrase: ({ at, until }, format) =>
    `is offline from ${format(at)}${until === undefined ? '' : ` to ${format(until)}`}`,
}
