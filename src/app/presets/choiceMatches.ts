// Finds the entries of "Choose a timeout" by their keys and names, for the search of the examples.

import {
  clientsOfChoice,
  keyOfChoice,
  nameOfChoice,
  type TimeoutChoice,
  timeoutChoices,
} from '../../analysis/choose/choices.ts'
import type { Client } from '../../base/kafka/clients.ts'

export type ChoiceMatch = {
  readonly choice: TimeoutChoice
  /** It is librdkafka if only that client's key matches. */
  readonly client: Client
  /** The query is its whole key or name, or asks for the whole list. */
  readonly isExact: boolean
}

/** A shorter query is part of too many names. */
const MIN_PART = 4
/** The queries that find all entries, also while they are typed. */
const NAMES_OF_LIST = ['choose a timeout', 'choose timeout', 'both sides', 'what if it is shorter or longer?']
/** The start of `choose the session timeout`. */
const CHOOSE = /^choose (an? |the )?/

export function choiceMatchesOf(query: string): ChoiceMatch[] {
  const text = query.trim().toLowerCase().replace(/\s+/g, ' ')
  if (text.length < MIN_PART) return []
  const asksForList = text.length > MIN_PART && NAMES_OF_LIST.some((name) => name.startsWith(text))
  if (asksForList) return timeoutChoices().map((choice) => ({ choice, client: 'java', isExact: true }))
  return timeoutChoices()
    .map((choice) => matchOf(choice, text.replace(CHOOSE, '')))
    .filter((match) => match !== undefined)
}

function matchOf(choice: TimeoutChoice, text: string): ChoiceMatch | undefined {
  for (const client of clientsOfChoice(choice)) {
    const name = nameOfChoice(choice, client)
    const words = [keyOfChoice(choice, client), name, `${choice.owner} ${name}`].map((word) => word.toLowerCase())
    if (words.some((word) => word.includes(text))) return { choice, client, isExact: words.includes(text) }
  }
  return undefined
}
