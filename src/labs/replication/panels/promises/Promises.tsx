import type { CheckProgress } from '../../promises/search.ts'
import '../sections.css'
import './promises.css'
import { formatNumber } from '../../../../base/core/text/number.ts'
import { historyClasses } from '../../../../simulation/replication/input/world.ts'
import { type BoundOverrides, describeBounds, promiseColumns } from '../../promises/table.ts'
import {
  memoryEstimate,
  pauseSearches,
  promiseQueries,
  resultKey,
  setSearchOptions,
  startSearches,
  stateLimits,
  usePromises,
} from './searchQueue.ts'
import { PromiseTables } from './Table.tsx'

/** The promise table shows which releases meet the requirements R1 and R2. The search runs in the browser. */
export default function Promises() {
  return (
    <div className="promises">
      <Legend />
      <Histories />
      <Progress />
      <PromiseTables />
    </div>
  )
}

function Legend() {
  return (
    <>
      <p>
        The search tries every schedule, which is a sequence of writes, fetches and crashes. It stays within bounds,
        such as a maximum number of crashes, and it tries the three replicas in every order. It tests two requirements.
      </p>
      <ul>
        <li>
          <b>R1</b>: If at most one broker is down at a time, every acknowledged record is kept and writes continue.
        </li>
        <li>
          <b>R2</b>: If at most two brokers are down, every acknowledged record is kept.
        </li>
      </ul>
      <ul>
        <li>
          <span className="good">✓</span> The requirement holds within the bounds. It may not hold beyond them.
        </li>
        <li>
          <span className="bad">✕5</span> A record is lost in 5 steps. Select the result to open those steps (the
          counterexample).
        </li>
        <li>
          <span className="bad">‖5</span> Writes are blocked in 5 steps.
        </li>
        <li>
          <span className="dot seen" aria-hidden="true" /> The counterexample was reproduced on real brokers.
        </li>
        <li>
          <span className="dot seen by-another" aria-hidden="true" /> A different schedule caused the same failure on
          real brokers.
        </li>
      </ul>
    </>
  )
}

/** The history classes, and the bounds that the user can override in all of them. */
function Histories() {
  const extras = usePromises((state) => state.extras)
  const set = (to: Partial<BoundOverrides>) => setSearchOptions({ extras: { ...extras, ...to } })
  return (
    <div className="histories">
      <details>
        <summary>Bounds H1 to H2a and releases</summary>
        <dl>
          {historyClasses.map(({ name, requirement, bounds }) => (
            <div key={name}>
              <dt>
                {requirement} · {name}
              </dt>
              <dd>{describeBounds({ ...bounds, ...extras })}</dd>
            </div>
          ))}
          {promiseColumns.map(({ name, about }) => (
            <div key={name}>
              <dt>Kafka {name}</dt>
              <dd>{about}</dd>
            </div>
          ))}
        </dl>
      </details>
      {/* biome-ignore lint/a11y/useSemanticElements: a legend cannot share a line with the fields. */}
      <div role="group" aria-label="All searches" className="row-of">
        <b aria-hidden="true">All searches</b>
        <NumberSelect label="records" value={extras.records} from={1} to={3} onPick={(records) => set({ records })} />
        <NumberSelect
          label="slow followers"
          value={extras.slowDrops}
          from={0}
          to={2}
          onPick={(slowDrops) => set({ slowDrops })}
        />
        <NumberSelect
          label="preferred leader elections"
          value={extras.preferredMoves}
          from={0}
          to={1}
          onPick={(preferredMoves) => set({ preferredMoves })}
        />
        <label>
          <input
            type="checkbox"
            checked={extras.crashMayLoseLog}
            onChange={(event) => set({ crashMayLoseLog: event.target.checked })}
          />
          a crash can lose the end of the log
        </label>
      </div>
    </div>
  )
}

type NumberSelectProps = {
  readonly label: string
  readonly value: number
  readonly from: number
  readonly to: number
  readonly onPick: (value: number) => void
}

function NumberSelect({ label, value, from, to, onPick }: NumberSelectProps) {
  return (
    <label>
      <select value={value} onChange={(event) => onPick(Number(event.target.value))}>
        {Array.from({ length: to - from + 1 }, (_, i) => (
          <option key={i}>{from + i}</option>
        ))}
      </select>
      {label}
    </label>
  )
}

const megabytes = (bytes: number): string => `${formatNumber(Math.ceil(bytes / 1_000_000))} MB`

/** More memory than most devices allow a page. The user is warned before the search starts. */
const MEMORY_WARNING_BYTES = 1_000_000_000

function labelSearchButton(phase: string, isDone: boolean): string {
  if (phase === 'running') return 'Pause'
  if (phase === 'halted') return 'Resume'
  return isDone ? 'Search complete' : 'Search all'
}

function Progress() {
  const { extras, known, phase, searching, rate, statesMax, notice } = usePromises()
  const done = promiseQueries.filter((query) => known.has(resultKey(query, extras))).length
  const isRunning = phase === 'running'
  const { bytes, searches } = memoryEstimate(statesMax)
  const isDone = done === promiseQueries.length
  return (
    <div className="progress">
      <div className="row-of">
        <button
          type="button"
          className="primary"
          disabled={isDone}
          onClick={() => (isRunning ? pauseSearches() : startSearches())}
        >
          {labelSearchButton(phase, isDone)}
        </button>
        <progress max={promiseQueries.length} value={done} aria-label="Completed searches" />
        <span className="mono">
          {done} of {promiseQueries.length}
        </span>
        <label>
          At most
          <select value={statesMax} onChange={(event) => setSearchOptions({ statesMax: Number(event.target.value) })}>
            {stateLimits.map((room) => (
              <option key={room} value={room}>
                {formatNumber(room)}
              </option>
            ))}
          </select>
          states per search
        </label>
      </div>
      <p className={bytes > MEMORY_WARNING_BYTES ? 'unsure' : undefined}>
        {searches === 1 ? 'The search uses' : `${searches} parallel searches use`} up to {megabytes(bytes)} of memory. A
        search that needs more states than the limit ends without an answer. Results are saved in this browser.
        {bytes > MEMORY_WARNING_BYTES &&
          ' Many devices do not allow that much, so the tab may crash and lose its contents.'}
      </p>
      {notice && (
        <p className="bad" role="alert">
          The search stopped. {notice} Earlier results are kept. Try again, with a lower state limit if memory ran out.
        </p>
      )}
      <Searches searching={searching} rate={rate} phase={phase} />
    </div>
  )
}

type SearchesProps = Pick<ReturnType<typeof usePromises.getState>, 'searching' | 'rate' | 'phase'>

/** A search has no progress to report until its first slice is done. */
const formatProgress = ({ states, depth, frontier }: CheckProgress): string =>
  states === 0 ? 'starting' : `${formatNumber(states)} states, depth ${depth}, ${formatNumber(frontier)} to expand`

/** Lists the searches in progress. */
function Searches({ searching, rate, phase }: SearchesProps) {
  if (searching.length === 0) return null
  return (
    <ul>
      {searching.map(({ promised: { cell, history }, progress }) => (
        <li key={`${cell.row.name} ${cell.column.name} ${history.name}`} className="mono">
          {cell.column.name}, {cell.row.name}, {history.name}: {formatProgress(progress)}
        </li>
      ))}
      <li className="mono quiet">
        {phase === 'halted' ? 'Paused' : `${formatNumber(Math.round(rate))} states per second`}
      </li>
    </ul>
  )
}
