import { keyFor } from '../../../../base/kafka/vocabulary.ts'
import { componentOf } from '../../../../base/scenario/labs.ts'
import './timeSpent.css'
import { useDeferredValue, useEffect, useState } from 'react'
import { variantName, variantNamesOf } from '../../../../analysis/results/headline/variantNames.ts'
import { focusField } from '../../../../app/controls/focus.ts'
import { DottedName } from '../../../../app/controls/RichTextView.tsx'
import { type Run, useAppState } from '../../../../app/state/state.ts'
import { selectEvent } from '../../../../app/state/view/view.ts'
import { formatDuration, formatMillis } from '../../../../base/core/text/duration.ts'
import { formatNumber } from '../../../../base/core/text/number.ts'
import type { Trace } from '../../../../base/core/trace/trace.ts'
import { settingPath } from '../../../../base/kafka/settings/settings.ts'
import { settingInForce } from '../../../../models/client/explain/settingValue.ts'
import { groupTimeShares, type RunLifetimes } from '../timeSpent/lifetimes.ts'
import { OWN_TIMEOUT, type WorstCaseTerm, worstCaseOf } from '../timeSpent/worstCase.ts'
import { Bars, type HoveredSegment, type LifetimesProps } from './TimeSpentBars.tsx'
import { TimeSpentTable } from './TimeSpentTable.tsx'
import { advanceLifetimes, isEndedBy, lifetimesOf } from './timeSpentOfRun.ts'
import { decidedByLabel, describeInterval, lifetimeGroupName } from './timeSpentTexts.ts'

/** Shows how each record or call spent its time, as a bar of intervals that add up to its lifetime. */
export default function TimeSpent() {
  // Deferred, so that the timeline renders first.
  const run = useDeferredValue(useAppState((state) => state.run))
  return run?.scenario.lab === 'requests' ? <RunTimeSpent run={run} /> : null
}

function RunTimeSpent({ run }: { readonly run: Run }) {
  const all = useLifetimes(run)
  const [table, setTable] = useState(false)
  const [pointed, point] = useState<HoveredSegment>()
  const longest = all.flatMap(({ groups }) => groups).reduce((most, { total }) => Math.max(most, total), 1)
  useEffect(() => {
    if (run) point(undefined)
  }, [run])
  return (
    <div className="time-spent">
      <button type="button" aria-pressed={table} onClick={() => setTable(!table)}>
        Show as a table
      </button>
      {variantNamesOf(run.scenario).map((name, variant) => {
        const lifetimes = all[variant]
        return (
          lifetimes && (
            <section key={variant} className="lifetimes-of" aria-label={`Where the time went, ${name}`}>
              <h3>{name}</h3>
              <WorstCaseLine run={run} variant={variant} lifetimes={lifetimes} />
              {table ? (
                <TimeSpentTable run={run} variant={variant} lifetimes={lifetimes} />
              ) : (
                <Bars {...{ run, variant, lifetimes, longest }} onPoint={point} />
              )}
              {!lifetimes.isDone && <p role="status">Calculating…</p>}
            </section>
          )
        )
      })}
      <p className="worst">A timeout that is detected late adds its delay to the worst case.</p>
      {!table && <SegmentDetails run={run} pointed={pointed} />}
    </div>
  )
}

/** The lifetimes computed so far for each variant. Renders again as more are computed. */
function useLifetimes(run: Run): readonly RunLifetimes[] {
  const all = lifetimesOf(run)
  const [, drawAgain] = useState(0)
  useEffect(() => {
    let later: ReturnType<typeof setTimeout>
    const advance = () => {
      if (all.every(({ isDone }) => isDone)) return
      advanceLifetimes(all)
      drawAgain((times) => times + 1)
      later = setTimeout(advance)
    }
    later = setTimeout(advance)
    return () => clearTimeout(later)
  }, [all])
  return all
}

/** `Worst case: max.block.ms=60000 + delivery.timeout.ms=120000, in total 180 s.`. */
function WorstCaseLine({ run, variant, lifetimes }: LifetimesProps) {
  const { terms, total, ends, alone, each, needsProducerId } = worstCaseOf(run.scenario, variant)
  const why = needsProducerId && ' No record expires until the producer has its ID.'
  const subject = run.scenario.world.workload.kind === 'produce' ? 'record' : 'call'
  if (terms.length === 0)
    return (
      <p className="worst">
        No setting limits how long a {subject} can take.{why}
      </p>
    )
  return (
    <p className="worst">
      {ends ? 'Worst case: ' : 'The limit for send() is '}
      {terms.map((term, index) => (
        <span key={term.key}>
          {index > 0 && ' + '}
          <TermLink {...{ run, variant, lifetimes, term }} />
        </span>
      ))}
      {ends && terms.length > 1 && (
        <>
          , in total <strong className="mono">{formatDuration(total)}</strong>
        </>
      )}
      .
      {each && (
        <>
          {' '}
          The limit for each attempt is <TermLink {...{ run, variant, lifetimes, term: each }} />.
        </>
      )}
      {!ends && ' No setting limits the time after that.'}
      {why}
      {alone && ' A record that is queued behind others can take longer.'}
    </p>
  )
}

type TermProps = LifetimesProps & { readonly term: WorstCaseTerm }

/**
 * One term of the worst case. It links to the longest interval that the setting decided, else to where it ended a
 * record or call, else to its field.
 */
function TermLink({ run, variant, lifetimes, term: { key, value, times } }: TermProps) {
  const row = longestIntervalRow(lifetimes, key) ?? firstRowEndedBy(run.traces[variant], lifetimes, key)
  const { workload } = run.scenario.world
  const name = keyFor(run.traces[variant], key)
  const path = key === OWN_TIMEOUT ? 'world.workload.timeout' : settingPath(variant, name, componentOf(workload))
  const go = () => (row === undefined ? focusField(path) : selectEvent(variant, row))
  const text = key === OWN_TIMEOUT ? `${key} of ${formatDuration(value)}` : `${name}=${value}`
  const where = row === undefined ? 'Edit this value, which ends no wait in this run' : 'Show the wait that it ends'
  return (
    <>
      {times > 1 && `${formatNumber(times)} × `}
      <button type="button" className="link mono" title={where} aria-label={`${text}. ${where}`} onClick={go}>
        <DottedName text={text} />
      </button>
    </>
  )
}

/** The row of the longest interval that a setting decided, or undefined if there is none. */
function longestIntervalRow({ groups }: RunLifetimes, key: string): number | undefined {
  const owned = groups.flatMap((each) => groupTimeShares(each)).filter(({ rule }) => rule.setting === key)
  return owned.sort((a, b) => b.to - b.from - (a.to - a.from))[0]?.row
}

/** The first row at which a setting ended a record or call, or undefined if there is none. */
function firstRowEndedBy(trace: Trace | undefined, { groups }: RunLifetimes, key: string): number | undefined {
  if (trace === undefined) return undefined
  return groups.find(({ row }) => isEndedBy(trace, row, key))?.row
}

/** Describes the hovered segment. Screen readers get this information from the segment's own label. */
function SegmentDetails({ run, pointed }: { readonly run: Run; readonly pointed: HoveredSegment | undefined }) {
  if (pointed === undefined)
    return (
      <p className="life-details quiet" aria-hidden="true">
        Point at an interval to see its details. Click it to select its event.
      </p>
    )
  const { variant, lifetimes, segment } = pointed
  const { interval, parts } = segment
  const { rule, from, to, behind, collateralOf } = interval
  const setting = rule.setting === undefined ? undefined : settingInForce(run.scenario, variant, rule.setting)
  return (
    <p className="life-details" aria-hidden="true">
      {variantName(run.scenario, variant)} · {lifetimeGroupName(lifetimes)}:{' '}
      {parts > 1 && `${parts} short intervals, the longest is `}
      <strong>{describeInterval(run.traces[variant], interval)}</strong>,{' '}
      <span className="mono">{formatMillis(to - from)}</span> from <span className="mono">{formatNumber(from)}</span> to{' '}
      <span className="mono">{formatMillis(to)}</span> ·{' '}
      <code>{setting ? `${setting.key}=${setting.value}` : decidedByLabel(run.traces[variant], rule)}</code>
      {setting && <span className="quiet"> ({setting.origin})</span>}
      {collateralOf !== undefined && ' · canceled because another request on the connection timed out'}
      {behind !== undefined && ` · behind batch ${behind}`}
    </p>
  )
}
