import { memo, useState } from 'react'
import { useScreenSize } from '../../../../app/frame/screenSize.ts'
import { goToElement } from '../../../../app/state/panels.ts'
import { formatCount } from '../../../../base/core/text/grammar.ts'
import { formatNumber } from '../../../../base/core/text/number.ts'
import { historyClasses } from '../../../../simulation/replication/input/world.ts'
import type { Counterexample, PromiseResult } from '../../promises/promise.ts'
import { cellsOf, describeBounds, type PromiseCell, type PromiseRow, promiseRows } from '../../promises/table.ts'
import { counterexampleTitle } from '../../promises/title.ts'
import { differenceNote } from '../../realBrokers/notes.ts'
import { coversSchedule, runsOfSchedule, violatingRuns } from '../../realBrokers/realBrokers.ts'
import type { RealRun } from '../../realBrokers/realRun.ts'
import { scheduleInWords } from '../../scenario/scheduleText.ts'
import { openCounterexample } from './openCounterexample.ts'
import { isSameQuery, type PromiseQuery, resultKey, startSearches, usePromises } from './searchQueue.ts'

/** One table per configuration. Rows are releases, and columns are history classes. */
export function PromiseTables() {
  const byTouch = useScreenSize() === 'narrow'
  const [inspected, inspect] = useState<PromiseQuery>()
  return (
    <div>
      <div className="promise-tables">
        {promiseRows.map((row) => (
          <ConfigurationTable key={row.name} row={row} byTouch={byTouch} onInspect={inspect} />
        ))}
      </div>
      {inspected && <CellDetails promised={inspected} byTouch={byTouch} />}
    </div>
  )
}

type InteractionProps = {
  /** If true, a tap shows the details and does not open the counterexample. */
  readonly byTouch: boolean
  /** Called when a result is hovered or focused. */
  readonly onInspect: (query: PromiseQuery) => void
}

const ConfigurationTable = memo(function ConfigurationTable({
  row,
  ...interaction
}: InteractionProps & { readonly row: PromiseRow }) {
  return (
    <div>
      <table className="promise-table">
        <caption>
          <b>{row.name}</b> <small>{row.statement}</small>
        </caption>
        <thead>
          <tr>
            <th scope="col">Kafka</th>
            {historyClasses.map(({ name, requirement }) => (
              <th key={name} scope="col">
                {requirement} <small>{name}</small>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {cellsOf(row).map((cell) => (
            <tr key={cell.column.variant}>
              <th scope="row" title={cell.column.about}>
                {cell.column.name}
              </th>
              {cell.impossible === undefined ? (
                historyClasses.map((history) => (
                  <td key={history.name}>
                    <Chip cell={cell} history={history} {...interaction} />
                  </td>
                ))
              ) : (
                <td colSpan={historyClasses.length} className="quiet" title={cell.impossible}>
                  <span aria-hidden="true">not supported</span>
                  <span className="unseen">{cell.impossible}</span>
                </td>
              )}
            </tr>
          ))}
        </tbody>
      </table>
      {row.note && (
        <details>
          <summary>What Kafka’s code does</summary>
          {row.note}
        </details>
      )}
    </div>
  )
})

type ChipProps = InteractionProps & PromiseQuery

/** The result of a cell for one history class, with its description. */
function useCellResult(promised: PromiseQuery) {
  const { cell, history } = promised
  const extras = usePromises((state) => state.extras)
  const key = resultKey(promised, extras)
  const verdict = usePromises((state) => state.known.get(key))
  const isSearched = usePromises((state) => state.searching.some((one) => isSameQuery(one.promised, promised)))
  const bounds = { ...history.bounds, ...extras }
  const story = verdict?.story
  const real = story ? violatingRuns(eraConfigOf(cell), bounds, story.breaks) : []
  const where = `${cell.row.name}, Kafka ${cell.column.name}: ${history.requirement} in ${history.name}`
  const text = isSearched && !verdict ? 'is being checked' : describeResult(cell, verdict)
  const isOwn = (run: RealRun): boolean => story !== undefined && matchesCounterexample(run, story)
  const seen = [
    ...real.map((run) => describeRealRun(run, isOwn(run))),
    ...(story ? describeContradictingRuns(cell, story) : []),
  ]
  const whole = [`${where} ${text}. Bounds: ${describeBounds(bounds)}.`, ...seen].join(' ')
  let seenAs = ''
  if (real.length > 0) seenAs = real.some(isOwn) ? ' is-real' : ' is-real by-another'
  return { verdict, isSearched, seenAs, whole }
}

const matchesCounterexample = (run: RealRun, { order, steps }: Counterexample): boolean =>
  run.order === order && coversSchedule(run, steps.join('; '))

/** Describes a run on real brokers that broke the promise. Includes its schedule if that is not the counterexample. */
function describeRealRun(run: RealRun, isOwn: boolean): string {
  const note = differenceNote(run)
  const by = isOwn ? `(${run.name})` : `with a different schedule (${run.name}: ${scheduleInWords(run.schedule)})`
  return `Reproduced on real Kafka ${run.release} ${by}.${note === undefined ? '' : ` ${note}`}`
}

/** Describes the runs of the counterexample on real brokers that did not break the promise. */
const describeContradictingRuns = (cell: PromiseCell, story: Counterexample): string[] =>
  runsOfSchedule(eraConfigOf(cell), story.order, story.steps.join('; '))
    .filter((run) => matchesCounterexample(run, story) && !(story.breaks === 'ackedLoss' ? run.loss : run.blocked))
    .map(
      (run) =>
        `This schedule does not reproduce it on real Kafka ${run.release} (${run.name}). ${differenceNote(run) ?? ''}`,
    )

function showCounterexample({ cell, history }: PromiseQuery, story: Counterexample): void {
  const { extras } = usePromises.getState()
  const subject = { row: cell.row, release: cell.column.release, history, extras }
  // The counterexample appears in the timeline, far above the tables.
  goToElement('result')
  void openCounterexample({ ...cell, ...story, title: counterexampleTitle(subject, story.breaks, story.steps.length) })
}

/**
 * One result. A click opens the counterexample if the promise is broken, or starts the search if the result is unknown.
 */
function Chip({ cell, history, byTouch, onInspect }: ChipProps) {
  const promised = { cell, history }
  const { verdict, isSearched, seenAs, whole } = useCellResult(promised)
  const act = () => {
    onInspect(promised)
    if (verdict === undefined) startSearches(promised)
    else if (verdict.story && !byTouch) showCounterexample(promised, verdict.story)
  }
  return (
    <button
      type="button"
      className={`promised is-${isSearched && !verdict ? 'searched' : (verdict?.verdict ?? 'unknown')}${verdict?.story?.breaks === 'blocked' ? ' is-blocked' : ''}${seenAs}`}
      aria-label={whole}
      onFocus={() => onInspect(promised)}
      onMouseEnter={() => onInspect(promised)}
      onClick={act}
    >
      {signOf(verdict, isSearched)}
    </button>
  )
}

type CellDetailsProps = { readonly promised: PromiseQuery; readonly byTouch: boolean }

/** The current description of the hovered or focused result. */
function CellDetails({ promised, byTouch }: CellDetailsProps) {
  const { verdict, whole } = useCellResult(promised)
  const story = verdict?.story
  return (
    <div className="cell-details">
      <p aria-hidden="true">{whole}</p>
      {byTouch && story && (
        <button type="button" className="primary" onClick={() => showCounterexample(promised, story)}>
          Open the counterexample
        </button>
      )}
    </div>
  )
}

const eraConfigOf = ({ row, column }: PromiseCell) => ({ variant: column.variant, config: row.config })

function signOf(verdict: PromiseResult | undefined, isSearched: boolean): string {
  if (!verdict) return isSearched ? '…' : '·'
  if (verdict.verdict === 'holds') return '✓'
  return verdict.story ? `${violationSigns[verdict.story.breaks]}${verdict.story.steps.length}` : '?'
}

/** Data loss and blocked writes have different signs, because KAFKA-1555 is about the difference between them. */
const violationSigns: { readonly [breaks in Counterexample['breaks']]: string } = { ackedLoss: '✕', blocked: '‖' }

function describeResult({ row }: PromiseCell, verdict: PromiseResult | undefined): string {
  if (!verdict) return 'is not checked yet. Select it to start the search'
  const { verdict: word, story, states, seniorFirst } = verdict
  if (word === 'holds') {
    const senior = seniorFirst ? ' if A is first in the initial ISR' : ''
    return `holds${senior} (${formatNumber(states)} states checked)`
  }
  if (!story) return `is still undecided after a search of ${formatNumber(states)} states`
  const steps = formatCount(story.steps.length, 'step')
  return `is violated in ${steps} (${scheduleInWords(story.steps.join(';'))}). ${describeViolation(row, story)}`
}

/** The search stops at the first violation, so blocked writes can hide a loss that needs more steps. */
function describeViolation({ config }: PromiseRow, { breaks }: Counterexample): string {
  if (breaks === 'blocked')
    return 'Writes are blocked. The search does not check whether a longer schedule also loses records'
  return config.acks === 0 ? 'A record that was sent is lost' : 'An acknowledged record is lost'
}
