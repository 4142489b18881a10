// The result of each variant as a bar of characters. Waits share a time axis with the faults:
//
//               0                   100 s               200 s
//   Faults      ░░░ Brokers 1 and 2 drop all packets ░░░░░░░░░░░░░░░░
//   Kafka 2.6   ▓▓▓▓▓▓▓▓▓▓▓▓▓▓▓▓▓▓▓▓▓▓▓▓▓│▓▓▓▓▓▓▓▓▓▓▓▓▓▓▓▓▓▓▓▓▓▓▓▓▓│ 262 s
//   Kafka 4.4   █│ 10 s
//
// Each kind of part has its own character, so the picture needs no color.

import type { Range } from '../../../base/core/range.ts'
import { alignLeft, alignRight, columnsOf, truncateToColumns } from '../../../base/core/text/columns.ts'
import { letterOf } from '../../../base/core/text/letter.ts'
import { formatNumber } from '../../../base/core/text/number.ts'
import { styled, type TerminalScreen, type TerminalStyle, withoutControls } from '../../../base/core/text/terminal.ts'
import type { Timer } from '../../../base/core/timers.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { isFaultEnabledIn } from '../../../base/scenario/variantWorld.ts'
import { variantNamesOf } from '../headline/variantNames.ts'
import { chooseMainMeasure } from '../mainMeasure.ts'
import { listFaultBars } from '../picture/faultLane.ts'
import { isStopped, type Run } from '../run.ts'
import { cellOf } from '../table.ts'
import { measuredPartsOf } from '../waits/measuredParts.ts'
import { waitContextOf } from '../waits/waitContext.ts'
import { type EndedPart, isTimed, ownerOfPart, timerOfPart } from '../waits/waitEnds.ts'

type Ink = { readonly character: string; readonly style?: TerminalStyle; readonly meaning: string }

const inks = {
  kernel: { character: '▓', style: 'yellow', meaning: 'the kernel' },
  setting: { character: '█', style: 'blue', meaning: 'a setting' },
  other: { character: '▒', meaning: 'another wait' },
  expiry: { character: '│', style: 'red', meaning: 'a timer expires' },
} as const satisfies { readonly [name: string]: Ink }

const FAULT = '░'
const MAX_FAULT_ROWS = 3
const GAP = 2
/** The least number of columns from one label of the axis to the next, and for the bars. */
const TICK_COLUMNS = 12
const LEAST_BAR_COLUMNS = 12

type Row = { readonly name: string; readonly text: string }

/** The lines of the picture. None is wider than the screen. */
export function textPictureOf(run: Run, screen: TerminalScreen): string[] {
  const id = chooseMainMeasure(run)
  const figures = run.traces.map((_, variant) => cellOf(run, variant, id).value)
  const figureColumns = 1 + Math.max(...figures.map(columnsOf))
  const names = namesWithin(
    run,
    Math.min(0.4 * screen.columns, screen.columns - figureColumns - LEAST_BAR_COLUMNS - GAP),
  )
  const left = GAP + Math.max('Faults'.length, ...names.map(columnsOf))
  const width = Math.max(1, screen.columns - left - figureColumns)
  const parts = names.map((_, variant) => (isStopped(run, variant) ? [] : measuredPartsOf(run, variant, id)))
  const withFigures = (bars: readonly string[]): Row[] =>
    bars.map((bar, n) => ({ name: names[n], text: `${bar && `${bar} `}${styled(figures[n], 'bold', screen)}` }))
  const lineOf = ({ name, text }: Row): string => (alignLeft(name, left) + text).trimEnd()

  if (parts.flat().length === 0) {
    const { label, column, isFlag } = labOf(run.scenario).measures[id]
    const heading = shortened(isFlag ? column : label, screen.columns - left)
    return [{ name: '', text: styled(heading, 'faint', screen) }, ...withFigures(amountBars(run, id, width))].map(
      lineOf,
    )
  }
  const axis = axisOf(parts.flat(), width)
  const bars = parts.map((own, variant) => waitBar(own, waitContextOf(run, variant).timers, axis))
  const room = screen.columns - left
  return [
    { name: '', text: styled(tickLabels(axis, room), 'faint', screen) },
    ...faultRows(run, axis, room).map(({ name, text }) => ({ name, text: styled(text, 'red', screen) })),
    ...withFigures(bars.map((bar) => colored(bar, screen))),
    ...legendOf(bars.join(''), room).map((text) => ({ name: '', text: colored(text, screen) })),
  ].map(lineOf)
}

const shortened = (text: string, columns: number): string =>
  columnsOf(text) <= columns ? text : `${truncateToColumns(text, columns - 1).trimEnd()}…`

/** Shortened names can be equal, so they start with the letter of their variant. */
function namesWithin({ scenario }: Run, columns: number): string[] {
  const names = variantNamesOf(scenario).map(withoutControls)
  return names.every((name) => columnsOf(name) <= columns)
    ? names
    : names.map((name, n) => shortened(`${letterOf(n)}: ${name}`, Math.max(3, Math.floor(columns))))
}

/** The bars of a count, or of a time that is no wait. A small count has a character for each event. */
function amountBars(run: Run, id: string, width: number): string[] {
  const values = run.readings.map((readings, variant) => (isStopped(run, variant) ? 0 : (readings[id]?.value ?? 0)))
  return values.map((value) => '■'.repeat(value > 0 ? Math.ceil((width * value) / Math.max(width, ...values)) : 0))
}

/** Times are in ms. `step` is the time between 2 labels, and `width` is in columns. */
type Axis = Range & { readonly step: number; readonly width: number }

/** It starts at 0, unless the waits would then take less than half of it. */
function axisOf(parts: readonly Range[], width: number): Axis {
  const first = parts.reduce((least, { from }) => Math.min(least, from), Infinity)
  const to = parts.reduce((most, part) => Math.max(most, part.to), first + 1)
  const start = 2 * first > to ? first : 0
  for (let power = 1; ; power *= 10)
    for (const step of [power, 2 * power, 5 * power]) {
      const from = start - (start % step)
      if (step >= to - start || (step * width) / (to - from) >= TICK_COLUMNS) return { from, to, step, width }
    }
}

const columnOf = ({ from, to, width }: Axis, at: number): number =>
  Math.round(width * Math.max(0, Math.min(1, (at - from) / (to - from))))

function tickLabels(axis: Axis, room: number): string {
  let line = ''
  for (let at = axis.from; at <= axis.to; at += axis.step) {
    const label = formatTick(at, axis)
    const column = columnOf(axis, at)
    if ((line === '' || line.length < column) && column + label.length <= room) line = line.padEnd(column) + label
  }
  return line
}

function formatTick(at: number, { step }: Axis): string {
  if (at === 0) return '0'
  return step < 1000 ? `${formatNumber(at)} ms` : `${formatNumber(at / 1000)} s`
}

/** A wait that is shorter than a column still gets one. */
function waitBar(parts: readonly EndedPart[], timers: readonly Timer[], axis: Axis): string {
  const cells = Array<string>(axis.width).fill(' ')
  const longestLast = parts.toSorted((a, b) => a.to - a.from - (b.to - b.from))
  for (const part of longestLast) {
    const { from, to } = part
    const [start, stop] = [columnOf(axis, from), columnOf(axis, to)]
    const last = Math.max(1, stop)
    cells.fill(inks[ownerOfPart(part) ?? 'other'].character, Math.min(start, last - 1), last)
    if (isTimed(part) && stop - start > 1 && !timerOfPart(timers, part)?.isInterval)
      cells[stop - 1] = inks.expiry.character
  }
  return cells.join('').trimEnd()
}

function faultRows({ scenario }: Run, axis: Axis, room: number): Row[] {
  const { world, variants } = scenario
  const having = (fault: number): string[] =>
    variantNamesOf(scenario).filter((_, n) => isFaultEnabledIn(variants[n], fault, world.faults[fault]))
  const all = listFaultBars(scenario, axis.to, (fault) => having(fault).length > 0).filter(({ to }) => to >= axis.from)
  const shown = all.slice(0, all.length > MAX_FAULT_ROWS ? MAX_FAULT_ROWS - 1 : MAX_FAULT_ROWS)
  const texts = shown.map(({ from, to, label, faults }) => {
    const scopes = [...new Set(faults.map((fault) => having(fault).join(', ')))]
    const isShared = faults.every((fault) => having(fault).length === variants.length)
    const scope = isShared ? '' : ` (${scopes.length === 1 ? scopes[0] : 'in some variants'})`
    const start = Math.min(columnOf(axis, from), axis.width - 1)
    return labeledBar(start, Math.max(start + 1, columnOf(axis, to)), withoutControls(label + scope), room)
  })
  if (all.length > shown.length) texts.push(`and ${all.length - shown.length} more`)
  return texts.map((text, n) => ({ name: n === 0 ? 'Faults' : '', text }))
}

/** The label is inside the bar if it fits, and otherwise where it has the most room. */
function labeledBar(start: number, stop: number, label: string, room: number): string {
  const [inside, after, before] = [stop - start - 4, room - stop - 1, start - 1]
  const [space, bar] = [' '.repeat(start), FAULT.repeat(stop - start)]
  if (inside >= Math.min(columnsOf(label), Math.max(after, before)))
    return space + alignLeft(`${FAULT} ${shortened(label, inside)} `, bar.length, FAULT)
  return after >= Math.min(columnsOf(label), before)
    ? `${space}${bar} ${shortened(label, after)}`
    : `${alignRight(shortened(label, before), before)} ${bar}`
}

/** The characters that the bars have, in as few lines as fit. */
function legendOf(bars: string, room: number): string[] {
  const lines: string[] = []
  for (const { character, meaning } of Object.values(inks).filter((ink) => bars.includes(ink.character))) {
    const entry = `${character} ${meaning}`
    const joined = `${lines.at(-1)}   ${entry}`
    if (lines.length > 0 && joined.length <= room) lines[lines.length - 1] = joined
    else lines.push(entry)
  }
  return lines
}

const colored = (text: string, screen: TerminalScreen): string =>
  Object.values<Ink>(inks).reduce(
    (line, { character, style }) => line.replace(new RegExp(`${character}+`, 'g'), (all) => styled(all, style, screen)),
    text,
  )
