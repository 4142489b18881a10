// Chooses the one gain and the one cost of an option among the lines of the table.

import { lowerFirst } from '../../base/core/text/grammar.ts'
import { askedMeasureOf } from '../../base/scenario/findPreset.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { ChangeDirection } from '../results/outcomes/amount.ts'
import type { JudgedCell, JudgedLine } from './lines.ts'
import { pairCells, rankClass, rankMark, sizeOfMark } from './lines.ts'
import { type SituationRow, weightOf } from './rows.ts'
import { NO_FAULT, OWN, type Situation } from './situations.ts'
import type { MeasuredSide } from './types.ts'

export type MarkedLine = { readonly situation: Situation; readonly line: JudgedLine }

/** Returns the lines in which a column has this mark. The first is its gain or its cost. */
export function rankCandidates(rows: readonly SituationRow[], column: number, mark: ChangeDirection): MarkedLine[] {
  const candidates = rows
    .filter(({ status }) => status === 'shown')
    .flatMap(({ situation, lines }) => lines.map((line) => ({ situation, line })))
    .filter(({ line }) => line.cells[column]?.mark === mark)
  // A cost counts wherever it is.
  if (mark === 'worse') return candidates.sort((a, b) => compareSeriousness(a, b, column))
  return candidates.sort((a, b) => rankPlace(a, column) - rankPlace(b, column) || compareSeriousness(a, b, column))
}

/** The places of a gain, from the one that counts most. */
const PLACES = ['asked', 'always', 'own', 'elsewhere'] as const

const rankPlace = (gain: MarkedLine, column: number): number => PLACES.indexOf(findPlaceOfGain(gain, column))

/** A gain without a fault is there all the time. But 200 ms less for a call must not hide that the user's outage is gone. */
function findPlaceOfGain({ situation, line }: MarkedLine, column: number): (typeof PLACES)[number] {
  const rank = rankMark(line, column)
  if (situation.id !== OWN && situation.id !== NO_FAULT) return 'elsewhere'
  const isAsked = situation.id === OWN && line.id === askedMeasureOf(situation.scenario)
  if (isAsked && rank <= rankClass('means')) return 'asked'
  return situation.id === NO_FAULT && rank < rankClass('means') ? 'always' : 'own'
}

function compareSeriousness(a: MarkedLine, b: MarkedLine, column: number): number {
  const byClass = rankCandidate(a, column) - rankCandidate(b, column)
  if (byClass !== 0) return byClass
  // The time until an error matters only once all is lost anyway.
  const byErrorTime = Number(a.line.declared?.isErrorTime ?? false) - Number(b.line.declared?.isErrorTime ?? false)
  if (byErrorTime !== 0) return byErrorTime

  const areBothWaits = a.line.measure.unit === 'ms' && b.line.measure.unit === 'ms'
  // Counts of different things have no common scale, so the lab's order decides.
  if (a.line.id !== b.line.id && !areBothWaits) return findPlace(a) - findPlace(b)
  const [sizeOfA, sizeOfB] = [a, b].map(({ situation, line }) => weightOf(situation) * sizeOfMark(line, column))
  return sizeOfA === sizeOfB ? weightOf(b.situation) - weightOf(a.situation) : sizeOfB - sizeOfA
}

/** If a rare double fault does its harm in both columns anyway, more of that harm counts only as a risk. */
function rankCandidate({ situation, line }: MarkedLine, column: number): number {
  const [, better] = pairCells(line, column)
  const isCount = line.measure.unit === 'count'
  const harmsBoth = situation.isDouble && isCount && Boolean(better?.distribution.typical.value)
  return Math.max(rankMark(line, column), harmsBoth ? rankClass('risk') : 0)
}

const findPlace = ({ situation, line }: MarkedLine): number =>
  labOf(situation.scenario).lines.measures.findIndex(({ id }) => id === line.id)

/** Returns the side that states a line. `name` is that of its measure. */
export function stateLine({ situation, line }: MarkedLine, column: number, name: string, more: number): MeasuredSide {
  const cells = [line.cells[0], line.cells[column]]
  const [before, after] = formatFigures(cells, line.cells[column]?.isOfSomeRuns === true)
  const statesOnlyNotes = haveSameFigure(cells)
  const areTimes = cells.every(
    (cell) => (statesOnlyNotes ? cell?.text.noted : cell?.distribution.typical)?.ending === 'ends',
  )
  const isClause = line.declared?.isClause && areTimes
  return {
    kind: 'measured',
    situation: situation.id,
    measure: line.id,
    text: isClause ? `${name} for ${before} → ${after}` : `${name}: ${before} → ${after}`,
    condition: lowerFirst(situation.label),
    more,
  }
}

const haveSameFigure = ([before, after]: readonly (JudgedCell | undefined)[]): boolean =>
  before?.text.figure === after?.text.figure

/** Returns the two sides of the arrow. They have their notes if the figures alone would not show the difference. */
function formatFigures(cells: readonly (JudgedCell | undefined)[], isOfSomeRuns: boolean): string[] {
  const texts = cells.map((cell) => cell?.text ?? { figure: '', note: '' })
  // "1 → up to 3" is easier to read than "1 → 1 (up to 3)".
  if (haveSameFigure(cells)) return texts.map(({ figure, note }) => note || figure)
  return texts.map(({ figure, note }, side) => {
    if (isOfSomeRuns && note) return `${figure} (${note})`
    return differsInOdds(cells[side], cells[1 - side]) ? `${figure} in most runs` : figure
  })
}

/** Returns whether the usual run of a cell has the amount that the other cell has only in some runs. */
function differsInOdds(cell: JudgedCell | undefined, other: JudgedCell | undefined): boolean {
  const usual = cell?.distribution.typical.value
  return Boolean(usual) && other?.distribution.typical.value === 0 && other.text.shown.value === usual
}
