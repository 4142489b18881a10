import './promises.css'
import { Dialog } from '../../../../app/controls/Dialog.tsx'
import { formatNumber } from '../../../../core/text/number.ts'
import { type BoundOverrides, describeBounds } from '../../promises/table.ts'
import { historyClasses } from '../../scenario/world.ts'
import {
  type CheckProgress,
  memoryEstimate,
  pauseSearches,
  promiseQueries,
  resultKey,
  setSearchOptions,
  startSearches,
  stateLimits,
  usePromises,
} from './searchQueue.ts'
import { PromiseTable } from './Table.tsx'

/** The promise table shows which releases meet the requirements R1 and R2. The search runs in the browser. */
export default function Promises({ onClose }: { readonly onClose: () => void }) {
  return (
    <Dialog title="What each release promises" kind="promises" onClose={onClose}>
      {(close) => (
        <>
          <Legend />
          <Histories />
          <Progress />
          <PromiseTable onStory={close} />
        </>
      )}
    </Dialog>
  )
}

function Legend() {
  return (
    <p className="meaning">
      <b>R1</b>: with at most one broker down at a time, nothing acknowledged is lost and writes go on. <b>R2</b>: with
      at most two down, nothing acknowledged is lost. Three replicas, every order of their assignment. Each cell is a
      search through <em>all</em> histories within its bounds: <span className="good">✓ holds</span> there and not
      beyond; broken by a story of 5 steps that opens with a click, it <span className="bad">✕ 5</span> loses or{' '}
      <span className="bad">‖ 5</span> stands still. <span className="dot seen" aria-hidden="true" /> This story was
      seen on real brokers, too; <span className="dot seen by-another" aria-hidden="true" /> another one was, that
      breaks the same.
    </p>
  )
}

/** The history classes, and the bounds that the user can override in all of them. */
function Histories() {
  const extras = usePromises((state) => state.extras)
  const set = (to: Partial<BoundOverrides>) => setSearchOptions({ extras: { ...extras, ...to } })
  return (
    <div className="row-of histories">
      <details>
        <summary>Which histories H1 to H2a are</summary>
        <dl>
          {historyClasses.map(({ name, requirement, bounds }) => (
            <div key={name}>
              <dt>
                {requirement} · {name}
              </dt>
              <dd>{describeBounds({ ...bounds, ...extras })}</dd>
            </div>
          ))}
        </dl>
      </details>
      {/* biome-ignore lint/a11y/useSemanticElements: the name of a fieldset stands in no line with its fields. */}
      <div role="group" aria-label="In all of them" className="row-of">
        <b aria-hidden="true">In all of them</b>
        <NumberSelect label="records" value={extras.records} from={1} to={3} onPick={(records) => set({ records })} />
        <NumberSelect
          label="slow followers"
          value={extras.slowDrops}
          from={0}
          to={2}
          onPick={(slowDrops) => set({ slowDrops })}
        />
        <NumberSelect
          label="preferred moves"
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
          a crash may lose any end of the log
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

function Progress() {
  const { extras, known, phase, searching, rate, statesMax, notice } = usePromises()
  const done = promiseQueries.filter((asked) => known.has(resultKey(asked, extras))).length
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
          {isRunning ? 'Stop' : phase === 'halted' ? 'Go on' : isDone ? 'All searched' : 'Search all'}
        </button>
        <progress max={promiseQueries.length} value={done} aria-label="Cells that are decided" />
        <span className="mono">
          {done} of {promiseQueries.length}
        </span>
        <label>
          at most
          <select value={statesMax} onChange={(event) => setSearchOptions({ statesMax: Number(event.target.value) })}>
            {stateLimits.map((room) => (
              <option key={room} value={room}>
                {formatNumber(room)}
              </option>
            ))}
          </select>
          states a search
        </label>
      </div>
      <p className={bytes > MEMORY_WARNING_BYTES ? 'unsure' : undefined}>
        {searches === 1 ? 'One search at a time takes' : `${searches} searches at once take`} up to {megabytes(bytes)}{' '}
        of memory; one that meets more states stays undecided. What is found is kept in this browser.
        {bytes > MEMORY_WARNING_BYTES &&
          ' That is more than many devices give a page: the tab may end, and what is on it would be lost.'}
      </p>
      {notice && (
        <p className="bad" role="alert">
          The search stopped: {notice} What was found stays; search again, with fewer states if memory was short.
        </p>
      )}
      <Searches searching={searching} rate={rate} phase={phase} />
    </div>
  )
}

type SearchesProps = Pick<ReturnType<typeof usePromises.getState>, 'searching' | 'rate' | 'phase'>

/** A search has no progress to report until its first slice is done. */
const formatProgress = ({ states, depth, frontier }: CheckProgress): string =>
  states === 0 ? 'begins' : `${formatNumber(states)} states, depth ${depth}, ${formatNumber(frontier)} to expand`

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
        {phase === 'halted' ? 'stopped where they stand' : `${formatNumber(Math.round(rate))} states a second`}
      </li>
    </ul>
  )
}
