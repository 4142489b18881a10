import type { Client } from '../../base/kafka/clients.ts'
import type { Input } from '../../base/scenario/inputs/input.ts'
import type { Lab } from '../../base/scenario/lab.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'

/** One thing that people ask for, with the words that they use for it. A word of several terms has several meanings. */
export type Term = InputTerm | ClientTerm | OtherClientTerm | ExampleTerm

type Named = {
  /** What a sentence calls it. */
  readonly name: string
  /** Letter case, separators and the s of a plural do not count. */
  readonly words: readonly string[]
}

type WithExample = Named & {
  /** The link name of an example that has it. */
  readonly example: string
}

export type InputTerm = WithExample & {
  readonly kind: 'input'
  readonly id?: string
  /** In a lab whose nodes are of this kind, it is the input `nodes` instead. */
  readonly host?: Lab['host']
  /** The choice that the words stand for, and the one that "without" stands for. */
  readonly choice?: { readonly on: string; readonly off: string }
}

/** A simulated client, or a library that is built on it. */
export type ClientTerm = WithExample & {
  readonly kind: 'client'
  readonly client: Client
  /** The library's consumers have enable.auto.commit=false unless the user sets it. */
  readonly commitsItself?: true
}

/** A library that we do not simulate. The diagnosis knows its messages. */
type OtherClientTerm = Named & { readonly kind: 'other client' }

/** Something that has no input of its own, such as a fault. */
type ExampleTerm = WithExample & { readonly kind: 'example'; readonly faultKind: string }

/** Returns whether a term stands for this input of a scenario. */
export function standsFor(term: InputTerm, input: Input, scenario: Scenario): boolean {
  const countsNodes = term.host === labOf(scenario).host
  return input.id === (countsNodes ? 'nodes' : term.id)
}
