// The rules that an event can refer to. A rule says what decides the length of a wait, and names the setting if there
// is one. Each lab declares its rules in its own range of numbers and provides their descriptions. A trace stores only
// the numbers.

import { assert } from '../assert.ts'

/** What decides the length of a wait. */
export type DecidedBy = 'kernel' | 'setting' | 'world' | 'client'

export type Rule = {
  readonly id: string
  readonly owner: DecidedBy
  /** The exact name of the deciding setting or sysctl. */
  readonly setting?: string
}

/** A rule number that carries the rule's id in its type. */
export type RuleNumber<Id extends string> = number & { readonly id?: Id }

/** The ids of the rules that a module declares. This lets the compiler check that every rule has a text. */
export type RuleIds<Module> = {
  [name in keyof Module]: Module[name] extends RuleNumber<infer Id> ? Id : never
}[keyof Module]

const table: Rule[] = []

/** Returns a function that declares rules and numbers them consecutively from `first`, like `defineKindsFrom`. */
export function defineRulesFrom(first: number) {
  let next = first
  return <Id extends string>(id: Id, owner: DecidedBy, setting?: string): RuleNumber<Id> => {
    assert((table[next]?.id ?? id) === id, `the rules ${table[next]?.id} and ${id} have the number ${next}`)
    table[next] = { id, owner, ...(setting && { setting }) }
    return next++
  }
}

/** All rules, indexed by number. */
export const rules: readonly Rule[] = table

export const ruleByNumber = (number: number): Rule => table[number]

const rule = defineRulesFrom(0)

/** The rule of an event or of a part of a wait for which no setting is to blame. */
export const NO_RULE = rule('none', 'client')
/** The rule of a fault's start and end, and of a part of a wait that only waits for that end. */
export const INJECTED_FAULT = rule('fault', 'world')
export const LATENCY = rule('latency', 'world')
export const SERVICE_TIME = rule('service', 'world')
export const LIMIT_REACHED = defineRulesFrom(74)('limit', 'world')

/** The description of a rule. */
export type RuleText = {
  readonly description: string
  /** The Kafka class and method, the KIP, or the kernel reference. */
  readonly source: string
}

const sharedRuleTexts = {
  none: { source: '', description: '' },
  fault: { source: 'the scenario', description: 'The scenario injects this fault.' },
  latency: { source: 'the scenario', description: 'A packet arrives after the latency of its link.' },
  service: { source: 'the scenario', description: 'The broker takes its response time to process a request.' },
  limit: { source: 'the simulator', description: 'A run stops when it reaches its event limit.' },
} as const satisfies { readonly [id: string]: RuleText }

/** One text for each of a lab's rules, except the rules that all labs share. */
export type RuleTexts<Ids extends string> = { readonly [id in Exclude<Ids, keyof typeof sharedRuleTexts>]: RuleText }

/** Returns a function that looks up the text of a rule in the lab's own texts and the shared ones. */
export function createRuleTextLookup(own: { readonly [id: string]: RuleText }): (rule: Rule) => RuleText {
  const texts: { readonly [id: string]: RuleText } = sharedRuleTexts
  return ({ id }) => own[id] ?? texts[id] ?? sharedRuleTexts.none
}
