// Formats and parses the title of a counterexample. The title encodes the whole query, because a link stores nothing
// else about it.

import { formatCount } from '../../../base/core/text/grammar.ts'
import {
  type HistoryClass,
  historyClasses,
  type PromiseRequirement,
} from '../../../simulation/replication/input/world.ts'
import { type BoundOverrides, defaultOverrides, describeBounds, type PromiseRow, promiseRows } from './table.ts'

type TitleFields = {
  readonly row: Pick<PromiseRow, 'name' | 'statement'>
  readonly release: string
  readonly history: HistoryClass
  readonly extras: BoundOverrides
}

/** `Unclean election off: Kafka 2.1 blocks writes in 7 steps (H1a, 2 slow followers)`. */
export function counterexampleTitle(
  { row, release, history, extras }: TitleFields,
  breaks: 'ackedLoss' | 'blocked',
  steps: number,
): string {
  const result = `${breaks === 'blocked' ? 'blocks writes' : 'loses data'} in ${formatCount(steps, 'step')}`
  return `${row.name}: Kafka ${release} ${result} (${[history.name, ...describeOverrides(extras)].join(', ')})`
}

const describeOverrides = ({ records, slowDrops, preferredMoves, crashMayLoseLog }: BoundOverrides): string[] => [
  ...(records === defaultOverrides.records ? [] : [formatCount(records, 'record')]),
  ...(slowDrops === 0 ? [] : [formatCount(slowDrops, 'slow follower')]),
  ...(preferredMoves === 0 ? [] : [formatCount(preferredMoves, 'move')]),
  ...(crashMayLoseLog ? ['logs lost'] : []),
]

const TITLE = /^(.+): Kafka (\d[\d.]*) (?:blocks writes|loses data) in \w+ steps? \((H\w+)(?:, (.+))?\)$/

/** Old links have this form of title, and these row names. */
const FORMER_TITLE = /^(.+), (\d[\d.]*): R[12] in (H\w+)(?: with (.+))? (?:blocks|loses) in \d+$/
const renamedRows = new Map([
  ['Case 3.1, followers may lag', 'Case 3.1, lag allowed'],
  ['Case 3.2, none may lag', 'Case 3.2, max lag 0'],
  ['One message behind', 'Max lag 1'],
  ['Minimum ISR 2 alone', 'Min ISR 2, unclean election'],
  ['The fix: both', 'Min ISR 2, clean election'],
  ['The fix, none may lag', 'Min ISR 2, max lag 0'],
  ['Minimum ISR 3', 'Min ISR 3'],
  ['acks=1 without unclean', 'acks=1, clean election'],
])

/** Returns undefined if the title is not that of a counterexample. */
function readTitle(title: string): TitleFields | undefined {
  const [, name = '', release = '', className, added = ''] = TITLE.exec(title) ?? FORMER_TITLE.exec(title) ?? []
  const row = promiseRows.find((each) => each.name === (renamedRows.get(name) ?? name))
  const history = historyClasses.find((each) => each.name === className)
  if (!row || !history) return undefined
  const count = (word: string): number | undefined => {
    const [, digits] = new RegExp(`(\\d) ${word}`).exec(added) ?? []
    return digits === undefined ? undefined : Number(digits)
  }
  const extras: BoundOverrides = {
    records: count('record') ?? count('sent') ?? defaultOverrides.records,
    slowDrops: count('slow') ?? 0,
    preferredMoves: count('move') ?? 0,
    crashMayLoseLog: added.includes('logs lost'),
  }
  return { row, release, history, extras }
}

const requirementTexts: { readonly [requirement in PromiseRequirement]: string } = {
  R1: 'keep acknowledged records and accept writes with one broker down',
  R2: 'keep acknowledged records with two brokers down',
}

/**
 * Describes the requirement and the search bounds that a counterexample's title encodes. Returns undefined for other
 * titles.
 */
export function explainCounterexampleTitle(
  title: string,
): { readonly question: string; readonly bounds: string } | undefined {
  const fields = readTitle(title)
  if (!fields) return undefined
  const { row, release, history, extras } = fields
  const { requirement, name } = history
  return {
    question: `Does Kafka ${release} (${row.statement}) ${requirementTexts[requirement]} (${requirement})?`,
    bounds: `No. The search found a shortest counterexample within the bounds ${name}: ${describeBounds({ ...history.bounds, ...extras })}.`,
  }
}
