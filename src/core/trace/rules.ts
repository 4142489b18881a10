// The rules that an event can name: who decides how long a wait is, and the setting that decides, if one does. Each lab declares its own
// from a number on; a trace holds numbers only. What a rule says stands in the lab's texts.

/** Who decides how long a wait is. */
export type DecidedBy = 'kernel' | 'setting' | 'world' | 'client'

export type Rule = {
  readonly id: string
  readonly owner: DecidedBy
  /** The setting or sysctl that decides, by its exact name. */
  readonly setting?: string
}

/** A rule's number, which knows its id. */
export type RuleNumber<Id extends string> = number & { readonly id?: Id }

/** The ids of the rules that a module declares, so that its texts can be complete by their type. */
export type RuleIds<Module> = {
  [name in keyof Module]: Module[name] extends RuleNumber<infer Id> ? Id : never
}[keyof Module]

const table: Rule[] = []

/** Declares rules, numbered one after the other from `first` on (as kindsFrom does), and gives each its number. */
export function defineRulesFrom(first: number) {
  let next = first
  return <Id extends string>(id: Id, owner: DecidedBy, setting?: string): RuleNumber<Id> => {
    table[next] = { id, owner, ...(setting && { setting }) }
    return next++
  }
}

/** The rules by number. */
export const rules: readonly Rule[] = table

const rule = defineRulesFrom(0)

export const NO_RULE = rule('none', 'client')
export const INJECTED_FAULT = rule('fault', 'world')
export const LATENCY = rule('latency', 'world')
export const SERVICE_TIME = rule('service', 'world')
export const LIMIT_REACHED = defineRulesFrom(74)('limit', 'world')

/** What a rule says. */
export type RuleText = {
  readonly says: string
  /** Kafka class and method, KIP, or the kernel's own. */
  readonly source: string
}

const sharedRuleTexts = {
  none: { source: '', says: '' },
  fault: { source: 'the scenario', says: 'You asked for this fault.' },
  latency: { source: 'the scenario', says: 'A packet needs the latency of its link.' },
  service: { source: 'the scenario', says: 'The broker answers after its service time.' },
  limit: { source: 'the lab', says: 'The run reached its limit and ends here.' },
} as const satisfies { readonly [id: string]: RuleText }

/** The texts of a lab's own rules: complete by their type, without those that all labs share. */
export type RuleTexts<Ids extends string> = { readonly [id in Exclude<Ids, keyof typeof sharedRuleTexts>]: RuleText }

/** The text of a rule: one of the lab's own, or one that all labs share. */
export function createRuleTextLookup(own: { readonly [id: string]: RuleText }): (rule: Rule) => RuleText {
  const texts: { readonly [id: string]: RuleText } = sharedRuleTexts
  return ({ id }) => own[id] ?? texts[id] ?? sharedRuleTexts.none
}
