import { memo, useMemo, useState } from 'react'
import { useScreenSize } from '../../../../app/frame/screenSize.ts'
import { formatNumber } from '../../../../core/text/number.ts'
import {
  cellsOf,
  describeBounds,
  type PromiseCell,
  type PromiseRow,
  promiseColumns,
  promiseRows,
} from '../../promises/table.ts'
import { counterexampleTitle } from '../../promises/title.ts'
import { coversSchedule, differenceNote, runsOfSchedule, violatingRuns } from '../../realBrokers/realBrokers.ts'
import type { RealRun } from '../../realBrokers/realRun.ts'
import { type HistoryClass, historyClasses } from '../../scenario/world.ts'
import { openCounterexample } from '../schedule.ts'
import {
  type Counterexample,
  type PromiseQuery,
  type PromiseResult,
  resultKey,
  startSearches,
  usePromises,
} from './searchQueue.ts'

type Props = { readonly onStory: () => void }

/** Rows are configurations and columns are releases. A narrow screen shows one release at a time. */
export function PromiseTable({ onStory }: Props) {
  const narrow = useScreenSize() === 'narrow'
  const [only, pick] = useState<string>(promiseColumns[1]?.variant ?? '')
  const columns = useMemo(
    () => (narrow ? promiseColumns.filter(({ variant }) => variant === only) : promiseColumns),
    [narrow, only],
  )
  const [told, tell] = useState<PromiseQuery>()
  return (
    <>
      {narrow && (
        <label>
          Release
          <select value={only} onChange={(event) => pick(event.target.value)}>
            {promiseColumns.map(({ variant, name }) => (
              <option key={variant} value={variant}>
                {name}
              </option>
            ))}
          </select>
        </label>
      )}
      <table className="promise-table">
        <caption className="unseen">
          Whether R1 and R2 hold, by configuration and release, in each class of histories
        </caption>
        <thead>
          <tr>
            <th scope="col">Configuration</th>
            {columns.map(({ variant, name, about }) => (
              <th key={variant} scope="col">
                {name}
                <small>{about}</small>
                <HistoryClassLabels />
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {promiseRows.map((row) => (
            <Line key={row.name} {...{ row, columns, onStory }} byTouch={narrow} onTell={tell} />
          ))}
        </tbody>
      </table>
      {told ? (
        <CellDetails promised={told} byTouch={narrow} onStory={onStory} />
      ) : (
        <p className="cell-told" aria-hidden="true">
          {narrow ? 'Touch' : 'Point at'} a verdict to read what it says, and within which bounds.
        </p>
      )}
    </>
  )
}

const requirements = ['R1', 'R2'] as const
const classesOf = (requirement: string): readonly HistoryClass[] =>
  historyClasses.filter((history) => history.requirement === requirement)

/** The names of the history classes, laid out like the chips in a cell. */
function HistoryClassLabels() {
  return (
    <span className="classes" aria-hidden="true">
      {requirements.map((requirement) => (
        <span key={requirement}>
          <b>{requirement}</b>
          {classesOf(requirement).map(({ name }) => (
            <i key={name}>{name}</i>
          ))}
        </span>
      ))}
    </span>
  )
}

/** `onTell` is called when a result is hovered or focused. */
type InteractionProps = Props & {
  /** If true, a tap shows the details and does not open the counterexample. */
  readonly byTouch: boolean
  readonly onTell: (told: PromiseQuery) => void
}

type LineProps = InteractionProps & { readonly row: PromiseRow; readonly columns: typeof promiseColumns }

const Line = memo(function Line({ row, columns, ...telling }: LineProps) {
  const cells = cellsOf(row).filter(({ column }) => columns.includes(column))
  return (
    <tr>
      <th scope="row">
        {row.name}
        <small>{row.says}</small>
        {row.note && (
          <details className="note">
            <summary>{row.name.startsWith('Case 3.1') ? 'the code disagrees' : 'what the code says'}</summary>
            {row.note}
          </details>
        )}
      </th>
      {cells.map((cell) => (
        <td key={cell.column.variant} className={cell.impossible === undefined ? undefined : 'cannot'}>
          {cell.impossible === undefined ? (
            <Cell cell={cell} {...telling} />
          ) : (
            <UnsupportedCell why={cell.impossible} />
          )}
        </td>
      ))}
    </tr>
  )
})

function UnsupportedCell({ why }: { readonly why: string }) {
  return (
    <span className="quiet" title={why}>
      <span aria-hidden="true">not there</span>
      <span className="unseen">{why}</span>
    </span>
  )
}

function Cell({ cell, ...telling }: InteractionProps & { readonly cell: PromiseCell }) {
  return (
    <span className="classes">
      {requirements.map((requirement) => (
        <span key={requirement}>
          <b>{requirement}</b>
          {classesOf(requirement).map((history) => (
            <Chip key={history.name} cell={cell} history={history} {...telling} />
          ))}
        </span>
      ))}
    </span>
  )
}

type ChipProps = InteractionProps & PromiseQuery

/** The result of a cell for one history class, with its description. */
function useCellResult(promised: PromiseQuery) {
  const { cell, history } = promised
  const extras = usePromises((state) => state.extras)
  const key = resultKey(promised, extras)
  const verdict = usePromises((state) => state.known.get(key))
  const isSearched = usePromises((state) =>
    state.searching.some((one) => one.promised.history === history && isSame(one.promised.cell, cell)),
  )
  const bounds = { ...history.bounds, ...extras }
  const story = verdict?.story
  const real = story ? violatingRuns(eraConfigOf(cell), bounds, story.breaks) : []
  const where = `${cell.row.name}, Kafka ${cell.column.name}: ${history.requirement} in ${history.name}`
  const text = isSearched && !verdict ? 'is being searched through' : describeResult(cell, verdict)
  const isOwn = (run: RealRun): boolean => story !== undefined && matchesCounterexample(run, story)
  const seen = [
    ...real.map((run) => describeRealRun(run, isOwn(run))),
    ...(story ? describeContradictingRuns(cell, story) : []),
  ]
  const whole = [`${where} ${text}. Bounds: ${describeBounds(bounds)}.`, ...seen].join(' ')
  const seenAs = real.some(isOwn) ? ' is-real' : real.length > 0 ? ' is-real by-another' : ''
  return { verdict, isSearched, seenAs, whole }
}

const matchesCounterexample = (run: RealRun, { order, steps }: Counterexample): boolean =>
  run.order === order && coversSchedule(run, steps.join('; '))

/** Describes a run on real brokers that broke the promise. Includes its schedule if that is not the counterexample. */
function describeRealRun(run: RealRun, isOwn: boolean): string {
  const note = differenceNote(run)
  const by = isOwn ? `(${run.name})` : `by another story (${run.name}: ${run.schedule})`
  return `Seen on real Kafka ${run.release} ${by}${note === undefined ? '' : `; ${note}`}.`
}

/** Describes the runs of the counterexample on real brokers that did not break the promise. */
const describeContradictingRuns = (cell: PromiseCell, story: Counterexample): string[] =>
  runsOfSchedule(eraConfigOf(cell), story.order, story.steps.join('; '))
    .filter((run) => matchesCounterexample(run, story) && !(story.breaks === 'ackedLoss' ? run.loss : run.blocked))
    .map(
      (run) => `Not by this story on real Kafka ${run.release} (${run.name}): ${differenceNote(run) ?? 'it differs'}.`,
    )

function showCounterexample({ cell, history }: PromiseQuery, story: Counterexample, onStory: () => void): void {
  const { extras } = usePromises.getState()
  const told = { row: cell.row, release: cell.column.release, history, extras }
  onStory()
  void openCounterexample({ ...cell, ...story, title: counterexampleTitle(told, story.breaks, story.steps.length) })
}

/**
 * One result. A click opens the counterexample if the promise is broken, or starts the search if the result is unknown.
 */
function Chip({ cell, history, byTouch, onStory, onTell }: ChipProps) {
  const promised = { cell, history }
  const { verdict, isSearched, seenAs, whole } = useCellResult(promised)
  const act = () => {
    if (verdict === undefined) startSearches(promised)
    else if (verdict.story && !byTouch) showCounterexample(promised, verdict.story, onStory)
  }
  return (
    <button
      type="button"
      className={`promised is-${isSearched && !verdict ? 'searched' : (verdict?.verdict ?? 'unknown')}${verdict?.story?.breaks === 'blocked' ? ' is-blocked' : ''}${seenAs}`}
      aria-label={whole}
      onFocus={() => onTell(promised)}
      onMouseEnter={() => onTell(promised)}
      onClick={act}
    >
      {signOf(verdict, isSearched)}
    </button>
  )
}

type CellDetailsProps = Props & { readonly promised: PromiseQuery; readonly byTouch: boolean }

/** The current description of the hovered or focused result. */
function CellDetails({ promised, byTouch, onStory }: CellDetailsProps) {
  const { verdict, whole } = useCellResult(promised)
  const story = verdict?.story
  return (
    <div className="cell-told">
      <p aria-hidden="true">{whole}</p>
      {byTouch && story && (
        <button type="button" className="primary" onClick={() => showCounterexample(promised, story, onStory)}>
          Open its story
        </button>
      )}
    </div>
  )
}

const eraConfigOf = ({ row, column }: PromiseCell) => ({ variant: column.variant, config: row.config })

const isSame = (a: PromiseCell, b: PromiseCell): boolean => a.row === b.row && a.column.variant === b.column.variant

function signOf(verdict: PromiseResult | undefined, isSearched: boolean): string {
  if (!verdict) return isSearched ? '…' : '·'
  if (verdict.verdict === 'holds') return '✓'
  return verdict.story ? `${violationSigns[verdict.story.breaks]}${verdict.story.steps.length}` : '?'
}

/** Data loss and blocked writes have different signs, because KAFKA-1555 is about the difference between them. */
const violationSigns: { readonly [breaks in Counterexample['breaks']]: string } = { ackedLoss: '✕', blocked: '‖' }

function describeResult({ row }: PromiseCell, verdict: PromiseResult | undefined): string {
  if (!verdict) return 'is not searched through yet: click to search'
  const { verdict: word, story, states, seniorFirst } = verdict
  if (word === 'holds') {
    const senior = seniorFirst ? ', where A is first in the ISR at the start' : ''
    return `holds${senior}, in ${formatNumber(states)} states`
  }
  if (!story) return `is undecided: more than ${formatNumber(states)} states`
  const long = story.steps.length === 1 ? 'one step' : `${story.steps.length} steps`
  return `is broken: ${describeViolation(row, story)} in ${long}, ${story.steps.join('; ')}`
}

/** The search stops at the first violation, so blocked writes can hide a loss that needs more steps. */
function describeViolation({ config }: PromiseRow, { breaks }: Counterexample): string {
  if (breaks === 'blocked') return 'writes are blocked (whether a longer story loses, too, is not searched here)'
  return config.acks === 0 ? 'a record that was sent is lost' : 'an acknowledged record is lost'
}
