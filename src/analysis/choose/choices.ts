// The list behind "Choose a timeout". Each lab declares its entries in its choices.ts.

import type { Client, ClientRole } from '../../base/kafka/clients.ts'
import { librdkafkaKeyOf, settingIdOf } from '../../base/kafka/settings/librdkafkaKeys.ts'
import type { Value } from '../../base/kafka/settings/types.ts'
import { allOf } from '../../base/scenario/labs.ts'
import type { Scenario, Workload } from '../../base/scenario/scenario.ts'

declare module '../../base/scenario/labs.ts' {
  interface LabParts {
    /** Plain data, so that the list loads without the rest of the lab. */
    readonly choices: readonly TimeoutChoice[] | undefined
  }
}

/** The headings of the list, in its order. */
const owners = ['Producer', 'Consumer', 'Admin client', 'Broker', 'Controller'] as const

/** A timeout of the list, with the small system that it opens in. */
export type TimeoutChoice = {
  readonly lab: string
  readonly owner: (typeof owners)[number]
  readonly name: string
  /** The id of its setting, which is its key in the Java clients. Entries with the same key differ in `workload`. */
  readonly key: string
  /** The keys that an old release or a draft has in its place. */
  readonly formerKeys?: readonly string[]
  /** What its system has in place of the workload of the lab's new scenario. */
  readonly workload?: Workload
  /** How its system differs from the lab's new scenario: the ids of inputs with their values, applied in this order. */
  readonly inputs: { readonly [id: string]: Value }
  /** Present if the user can choose librdkafka in place of the Java client. */
  readonly librdkafka?: {
    readonly role: ClientRole
    /** Its name in librdkafka, if that has another key. */
    readonly name?: string
    /** The limit to start with, if librdkafka's default is too long for that of the Java client. */
    readonly exampleLimitMs?: number
  }
  /** The entry that takes its place in another kind of system, and the sentence that says when. */
  readonly seeAlso?: { readonly key: string; readonly when: string }
}

export type ChoiceGroup = { readonly owner: TimeoutChoice['owner']; readonly choices: readonly TimeoutChoice[] }

/** Returns the list under its headings. The part `choices` of all labs must be loaded. */
export function choiceGroups(): ChoiceGroup[] {
  const all = allOf('choices').flat()
  return owners.map((owner) => ({ owner, choices: all.filter((choice) => choice.owner === owner) }))
}

export const timeoutChoices = (): TimeoutChoice[] => choiceGroups().flatMap(({ choices }) => choices)

/** Returns the entry for a key of either client, or of an old release. Of several, it prefers that for the scenario's client. */
export function choiceWithKey(key: string, scenario?: Scenario): TimeoutChoice | undefined {
  const matches = timeoutChoices().filter(
    (choice) => choice.key === settingIdOf(key) || choice.formerKeys?.includes(key),
  )
  const kind = scenario?.world.workload.kind
  return matches.find(({ workload }) => workload?.kind === kind) ?? matches.at(0)
}

/** Returns the clients that the entry's system can run. */
export const clientsOfChoice = ({ librdkafka }: TimeoutChoice): Client[] =>
  librdkafka ? ['java', 'librdkafka'] : ['java']

/** Returns the key that the user of a client writes. */
export const keyOfChoice = ({ key, librdkafka }: TimeoutChoice, client: Client): string =>
  librdkafka && client === 'librdkafka' ? librdkafkaKeyOf(key) : key

export const nameOfChoice = ({ name, librdkafka }: TimeoutChoice, client: Client): string =>
  (client === 'librdkafka' && librdkafka?.name) || name
