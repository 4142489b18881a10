// Turns the runs of one situation into its lines, and chooses those that are worth reading. A line is one measure.

import type { LineMeasure, Measure, MeasureClass } from '../../base/core/measure.ts'
import { keepsGrowing, MEASURE_CLASSES } from '../../base/core/measure.ts'
import { sum } from '../../base/core/sum.ts'
import { labOf } from '../../base/scenario/labs.ts'
import { amountsDiffer, type Threshold } from '../results/compare.ts'
import { findMiddle, isHarm } from '../results/outcomes/amount.ts'
import { pairCases } from '../results/outcomes/beyondChance.ts'
import { type CellText, writeCellText } from '../results/outcomes/cell.ts'
import { type Distribution, distributeRuns } from '../results/outcomes/distribution.ts'
import { isMark, isSeriousHarm, isUndecided } from '../results/outcomes/judge.ts'
import { hasOutcome } from '../results/outcomes/leadOutcome.ts'
import type { SituationRuns } from './situationRuns.ts'
import type { Situation } from './situations.ts'
import type { CellMark } from './types.ts'

export type JudgedCell = {
  readonly distribution: Distribution
  readonly text: CellText
  readonly mark: CellMark | undefined
  /** The typical runs do not show the mark. */
  readonly isOfSomeRuns: boolean
}

export type JudgedLine = {
  readonly id: string
  readonly measure: Measure
  /** Undefined for a measure that only the user's own situation lists, among the other measures. */
  readonly declared: LineMeasure | undefined
  /** A column in which the measure does not apply has none. */
  readonly cells: readonly (JudgedCell | undefined)[]
}

/** Figures within this factor repeat each other. */
const SIMILAR: Threshold = { factor: 1.25, ms: 500 }
/** A second wait that moves this many times as far as the first is news, although it points the same way. */
const FARTHER_FACTOR = 2

/** Returns the line of each of these measures that applies. */
export function judgeLines(runs: SituationRuns, ids: readonly string[]): JudgedLine[] {
  const lines = ids.map((id) => judgeLine(runs, id)).filter(({ cells }) => cells.some(Boolean))
  return lines.map((line) => withScopes(withoutMisleadingMarks(line, lines, runs.situation)))
}

function judgeLine({ situation: { scenario }, runs, judgeColumn, isExact }: SituationRuns, id: string): JudgedLine {
  const { measures, lines } = labOf(scenario)
  const measure = measures[id]
  const declared = lines.measures.find((line) => line.id === id)
  const judgments = runs.map((_, column) => (column > 0 ? judgeColumn(id, column) : undefined))
  const marksOfSomeRuns = judgments.map((judgment) =>
    isMark(judgment) && judgment.isOfSomeRuns ? judgment : undefined,
  )

  function findMark(column: number): CellMark | undefined {
    const judgment = judgments[column]
    if (isMark(judgment)) return judgment.direction
    if (!judgment || !declared || declared.class === 'means') return undefined
    return isUndecided(scenario, id, pairCases(scenario, runs[0], runs[column])) ? 'undecided' : undefined
  }
  const cells = runs.map((ofColumn, column): JudgedCell | undefined => {
    const distribution = distributeRuns(measure, id, ofColumn)
    if (!distribution) return undefined
    const statesWorst =
      column === 0
        ? marksOfSomeRuns.some((mark) => mark?.direction === 'better')
        : marksOfSomeRuns[column]?.direction === 'worse'
    const text = writeCellText(measure, distribution, { isExact: isExact(id), statesWorst })
    return { distribution, text, mark: findMark(column), isOfSomeRuns: marksOfSomeRuns[column] !== undefined }
  })
  return { id, measure, declared, cells }
}

/**
 * A means has no mark if what it leads to points the other way. More rebalances are no cost if the other consumers stop for
 * less time, and fewer shrinks of the ISR are no gain if more records fail. Nor does it have one if a double fault
 * makes work fail anyway. Nor is a risk of a loss a gain if it remains, and is only lower because more records fail.
 */
function withoutMisleadingMarks(line: JudgedLine, lines: readonly JudgedLine[], { isDouble }: Situation): JudgedLine {
  const isMeans = line.declared?.class === 'means'
  if (!isMeans && !line.declared?.riskOf) return line
  const wait = lines.find(({ id }) => id === line.declared?.harmsThrough)
  const losses = lines.filter(({ declared }) => declared?.class === 'lost' || declared?.class === 'failed')
  const isDisaster = isMeans && isDouble && losses.some(({ cells: [today] }) => today?.distribution.typical.value)
  function isMisleading(cell: JudgedCell, column: number): boolean {
    if (isDisaster) return true
    if (!hasDirection(cell)) return false
    const removesRisk = !isMeans && cell.distribution.runs.every(({ value }) => value === 0)
    if (removesRisk) return false
    const waitCell = wait?.cells[column]
    if (hasDirection(waitCell) && waitCell?.mark !== cell.mark) return true
    return cell.mark === 'better' && losses.some((loss) => loss.cells[column]?.mark === 'worse')
  }
  const cells = line.cells.map((cell, column) =>
    cell && isMisleading(cell, column) ? { ...cell, mark: undefined } : cell,
  )
  return { ...line, cells }
}

/** The longest wait can be the same although it hits far fewer partitions. The cells then say how many. */
function withScopes(line: JudgedLine): JudgedLine {
  const scopes = line.cells.map((cell) => cell?.text.shown.reading?.scope)
  const counts = scopes.flatMap((scope) => (scope ? scope.longest + scope.shorter : []))
  if (isMarked(line) || Math.max(...counts) < FARTHER_FACTOR * Math.min(...counts)) return line
  const cells = line.cells.map((cell, column) => {
    const scope = scopes[column]
    if (!cell || !scope || cell.text.note) return cell
    return {
      ...cell,
      text: { ...cell.text, note: `${scope.longest + scope.shorter} of ${scope.total} partitions wait` },
    }
  })
  return { ...line, cells }
}

export const hasDirection = (cell: JudgedCell | undefined): boolean => cell?.mark === 'better' || cell?.mark === 'worse'

/** Returns the ways in which a line points in some columns, such as `1 worse` for the first option. */
export const listDirections = (line: JudgedLine, columns = listMarkedColumns(line)): string[] =>
  columns.map((column) => `${column} ${line.cells[column]?.mark}`)

/** Returns those ways without the harmless waits, which do not make a means redundant. */
export const listHarmfulDirections = (line: JudgedLine): string[] =>
  listDirections(
    line,
    listMarkedColumns(line).filter((column) => !isHarmlessWait(line, column)),
  )

export const isMarked = ({ cells }: JudgedLine): boolean => cells.some((cell) => cell?.mark)

/** Returns the cells that a mark in a column compares: the one that is worse off, and then the other. */
export function pairCells({ cells }: JudgedLine, column: number): (JudgedCell | undefined)[] {
  return cells[column]?.mark === 'better' ? [cells[0], cells[column]] : [cells[column], cells[0]]
}

/** Returns the class of a mark. A wait that fails or never ends in only one of the two columns counts as failed work. */
export function classOfMark(line: JudgedLine, column: number): MeasureClass {
  const { class: declaredClass = 'means', isErrorTime } = line.declared ?? {}
  if (declaredClass !== 'wait' || isErrorTime) return declaredClass
  const [worse, better] = pairCells(line, column).map((cell) => cell && pickMarkedRun(line, column, cell))
  const stops = worse?.ending === 'fails' || (worse?.ending === 'open' && worse.reading?.isEndless)
  return stops && better?.ending !== 'fails' ? 'failed' : 'wait'
}

/** Returns whether a mark is about a wait that is too short to do harm, even in the column that is worse off. */
function isHarmlessWait(line: JudgedLine, column: number): boolean {
  const [worse] = pairCells(line, column)
  if (line.declared?.class !== 'wait' || line.declared.isErrorTime || !worse) return false
  // The very worst of many runs can be a harm by a hair, so the unlucky ones count only if they are a group of their own.
  const { unlucky } = worse.distribution
  const harmedRun = line.cells[column]?.isOfSomeRuns && unlucky.length > 0 ? findMiddle(unlucky) : worse.text.shown
  return classOfMark(line, column) === 'wait' && !isHarm(line.measure, harmedRun.reading)
}

/** Returns the rank of a mark, from 0 for the most serious class. A harmless wait comes after all classes. */
export const rankMark = (line: JudgedLine, column: number): number =>
  isHarmlessWait(line, column) ? MEASURE_CLASSES.length : rankClass(classOfMark(line, column))

/** Returns the run of a cell that the mark in a column is about. */
export const pickMarkedRun = ({ cells }: JudgedLine, column: number, { text }: JudgedCell): CellText['shown'] =>
  cells[column]?.isOfSomeRuns ? text.noted : text.shown

export const rankClass = (measureClass: MeasureClass): number => MEASURE_CLASSES.indexOf(measureClass)

/** Returns how far the means of a column and of today are apart. What has no end is infinitely far. */
export function sizeOfMark(line: JudgedLine, column: number): number {
  const [worse, better] = pairCells(line, column)
  if (!worse || !better) return 0
  const { reading, ending } = worse.distribution.typical
  if (keepsGrowing(reading) || (ending === 'open' && reading?.isEndless)) return Infinity
  const [worseMean, betterMean] = [worse, better].map(
    ({ distribution: { runs } }) => sum(runs.map(({ value }) => value)) / runs.length,
  )
  return Math.abs(worseMean - betterMean)
}

const listMarkedColumns = ({ cells }: JudgedLine): number[] =>
  [...cells.keys()].filter((column) => hasDirection(cells[column]))

export const findLargestSize = (line: JudgedLine): number =>
  Math.max(0, ...listMarkedColumns(line).map((column) => sizeOfMark(line, column)))

/** Returns the rank of a line's most serious mark, or else that of its class. */
function rankLine(line: JudgedLine): number {
  const ranks = listMarkedColumns(line).map((column) => rankMark(line, column))
  return ranks.length > 0 ? Math.min(...ranks) : rankClass(line.declared?.class ?? 'means')
}

/** Returns the marked lines that do not repeat a more serious one. */
export function chooseMarkedLines(lines: readonly JudgedLine[]): JudgedLine[] {
  const chosen: JudgedLine[] = []
  const candidates = lines.filter((line) => line.declared && isMarked(line)).sort((a, b) => rankLine(a) - rankLine(b))
  for (const line of candidates) if (!repeatsAny(line, chosen)) chosen.push(line)
  return lines.filter((line) => chosen.includes(line))
}

/** Returns whether a line is the means by which one of these waits comes about, as rebalances stop the consumers. */
export const explainsAny = ({ declared }: JudgedLine, lines: readonly JudgedLine[]): boolean =>
  lines.some(({ id }) => id === declared?.harmsThrough)

function repeatsAny(line: JudgedLine, chosen: readonly JudgedLine[]): boolean {
  const { class: measureClass, riskOf } = line.declared ?? {}
  if (chosen.some(({ id }) => id === riskOf)) return true
  const addsDirectionTo = (others: readonly JudgedLine[]): boolean =>
    listDirections(line).some((direction) => !others.flatMap((other) => listDirections(other)).includes(direction))
  if (measureClass === 'means') return !explainsAny(line, chosen) && !addsDirectionTo(chosen)

  const waits = chosen.filter(({ declared }) => declared?.class === 'wait')
  if (measureClass !== 'wait' || waits.length === 0 || addsDirectionTo(waits)) return false
  return waits.some((wait) => findLargestSize(line) <= FARTHER_FACTOR * findLargestSize(wait))
}

/** Returns the lines that say what a situation does, with or without a mark: its main wait and its harms. */
export function chooseMainLines({ situation }: SituationRuns, lines: readonly JudgedLine[]): JudgedLine[] {
  const { outcomes } = labOf(situation.scenario)
  function occurs({ id, cells }: JudgedLine): boolean {
    const outcome = outcomes.find((each) => each.id === id)
    return cells.some((cell) => cell?.distribution.runs.some(({ reading }) => outcome && hasOutcome(outcome, reading)))
  }
  const waits = lines.filter(({ declared }) => declared?.class === 'wait' && !declared.isErrorTime)
  const mainWait = waits.find(occurs) ?? waits.at(0)
  const harms = lines.filter((line) => line.declared?.class !== 'means' && occurs(line) && doesHarm(line))
  const chosen = harms.filter((line) => !waits.includes(line) || !mainWait || !haveSimilarFigures(line, mainWait))
  // Replication has no wait, and without a harm it would have no line at all.
  const main = mainWait ?? lines.at(0)
  return lines.filter((line) => line === main || chosen.includes(line))
}

function doesHarm({ measure, declared, cells }: JudgedLine): boolean {
  return cells.some((cell) => {
    if (!cell) return false
    const { runs, typical } = cell.distribution
    if (declared?.class === 'wait')
      return isHarm(measure, typical.reading) || runs.some(({ reading }) => isSeriousHarm(measure, reading))
    return runs.some(({ value }) => value > 0)
  })
}

/** Returns whether two lines have about the same figures in each column. */
export const haveSimilarFigures = (a: JudgedLine, b: JudgedLine): boolean =>
  a.cells.every((cell, column) => areSimilar(a.measure, cell, b.cells[column]))

export function areSimilar({ unit }: Measure, a: JudgedCell | undefined, b: JudgedCell | undefined): boolean {
  if (!a || !b) return a === b
  if (a.text.figure === b.text.figure) return true
  const [first, second] = [a.text.shown, b.text.shown]
  const endAlike = first.ending === second.ending && a.distribution.typical.ending === b.distribution.typical.ending
  return endAlike && !amountsDiffer(SIMILAR, first.value, second.value, unit)
}
