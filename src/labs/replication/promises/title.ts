// Formats and parses the title of a counterexample. The title encodes the whole query, because a link stores nothing
// else about it.

import { type HistoryClass, historyClasses, type Requirement } from '../scenario/world.ts'
import { type BoundOverrides, defaultOverrides, describeBounds, type PromiseRow, promiseRows } from './table.ts'

type TitleFields = {
  readonly row: Pick<PromiseRow, 'name' | 'says'>
  readonly release: string
  readonly history: HistoryClass
  readonly extras: BoundOverrides
}

/** `Unclean election off, 2.1: R1 in H1a with 2 slow blocks in 7`. */
export function counterexampleTitle(
  { row, release, history, extras }: TitleFields,
  breaks: 'ackedLoss' | 'blocked',
  steps: number,
): string {
  const { requirement, name } = history
  return `${row.name}, ${release}: ${requirement} in ${name}${formatOverrides(extras)} ${breaks === 'blocked' ? 'blocks' : 'loses'} in ${steps}`
}

function formatOverrides({ records, slowDrops, preferredMoves, crashMayLoseLog }: BoundOverrides): string {
  const texts = [
    ...(records === defaultOverrides.records ? [] : [`${records} sent`]),
    ...(slowDrops === 0 ? [] : [`${slowDrops} slow`]),
    ...(preferredMoves === 0 ? [] : [`${preferredMoves} moved`]),
    ...(crashMayLoseLog ? ['logs lost'] : []),
  ]
  return texts.length === 0 ? '' : ` with ${texts.join(', ')}`
}

/** Returns undefined if the title is not that of a counterexample. */
function readTitle(title: string): TitleFields | undefined {
  const read = /^(.+), (\d[\d.]*): R[12] in (H\w+)(?: with (.+))? (?:blocks|loses) in \d+$/.exec(title)
  const [, name, release = '', className, added = ''] = read ?? []
  const row = promiseRows.find((each) => each.name === name)
  const history = historyClasses.find((each) => each.name === className)
  if (!row || !history) return undefined
  const count = (word: string): number | undefined => {
    const [, digits] = new RegExp(`(\\d) ${word}`).exec(added) ?? []
    return digits === undefined ? undefined : Number(digits)
  }
  const extras: BoundOverrides = {
    records: count('sent') ?? defaultOverrides.records,
    slowDrops: count('slow') ?? 0,
    preferredMoves: count('moved') ?? 0,
    crashMayLoseLog: added.includes('logs lost'),
  }
  return { row, release, history, extras }
}

const requirementTexts: { readonly [requirement in Requirement]: string } = {
  R1: 'with one broker down at a time, is nothing acknowledged lost, and do writes go on?',
  R2: 'with two brokers down at once, is nothing acknowledged lost?',
}

/**
 * Describes the requirement and the search bounds that a counterexample's title encodes. Returns undefined for other
 * titles.
 */
export function explainCounterexampleTitle(
  title: string,
): { readonly question: string; readonly bounds: string } | undefined {
  const told = readTitle(title)
  if (!told) return undefined
  const { row, release, history, extras } = told
  const { requirement, name } = history
  return {
    question: `${requirement} of Kafka ${release}, ${row.says}: ${requirementTexts[requirement]}`,
    bounds: `No. This is a shortest story among all of ${name}: ${describeBounds({ ...history.bounds, ...extras })}.`,
  }
}
