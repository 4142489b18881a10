import { useMemo } from 'react'
import type { Snapshot } from '../simulation/snapshots.ts'
import { placeCursor, shownOf } from './schedule.ts'
import './partition.css'
import './logs.css'
import {
  type CSSProperties,
  Fragment,
  lazy,
  type RefObject,
  Suspense,
  useDeferredValue,
  useEffect,
  useRef,
  useState,
} from 'react'
import { Badge } from '../../../app/controls/Badge.tsx'
import { CollapseButton } from '../../../app/controls/CollapseButton.tsx'
import { ErrorBoundary } from '../../../app/controls/ErrorBoundary.tsx'
import { Icon } from '../../../app/controls/Icon.tsx'
import { RichTextView } from '../../../app/controls/RichTextView.tsx'
import { useScreenSize } from '../../../app/frame/screenSize.ts'
import { type Run, useAppState } from '../../../app/state/state.ts'
import { selectEvent, selectedEvent } from '../../../app/state/view/view.ts'
import { useCursor } from '../../../app/timeline/cursor/useCursor.ts'
import type { Trace } from '../../../core/trace/trace.ts'
import { realDifferenceSuffix } from '../realBrokers/differences.ts'
import { differenceNote, realRunsOfVariant, realStepCount } from '../realBrokers/realBrokers.ts'
import type { RealRun } from '../realBrokers/realRun.ts'
import { outcomesAt, stepName } from '../results/recordOutcomes.ts'
import { describeStepEffects } from '../results/result.ts'
import type { PartitionSpec } from '../scenario/world.ts'
import { Logs } from './Logs.tsx'
import { Producers, RecordList } from './Producers.tsx'
import { Steps } from './Steps.tsx'
import { goToStep, type RunSnapshots, showPromises, stepAt, usePartitionPanel } from './schedule.ts'

const Promises = lazy(() => import('./promises/Promises.tsx'))

/**
 * Shows the partition at the cursor's step for every variant (logs, producer and record list), and the possible next
 * steps.
 */
export default function Partition() {
  // Deferred so that the timelines render first.
  const run = useDeferredValue(useAppState((state) => state.run))
  return run?.scenario.lab === 'replication' ? <PartitionSection run={run} /> : null
}

function PartitionSection({ run }: { readonly run: Run }) {
  const shown = useMemo(() => shownOf(run), [run])
  // biome-ignore lint/correctness/useExhaustiveDependencies: it reads the new run from the store.
  useEffect(placeCursor, [run])
  const [open, setOpen] = useState(true)
  const promises = usePartitionPanel((state) => state.promises)
  const body = useRef<HTMLDivElement>(null)
  return (
    <section className={open ? 'column partition' : 'column partition is-shut'} aria-labelledby="partition">
      <header className="column-head">
        <h2 id="partition">
          <CollapseButton open={open} onTurn={setOpen}>
            The partition
          </CollapseButton>
        </h2>
        {open && <StepNavigation shown={shown} />}
        <button type="button" className="promises-way" onClick={() => showPromises(true)}>
          What each release promises
        </button>
      </header>
      {open && (
        <div className="column-body" ref={body}>
          <Diagrams shown={shown} body={body} />
        </div>
      )}
      {open && <NextSteps shown={shown} />}
      {promises && (
        <ErrorBoundary>
          <Suspense>
            <Promises onClose={() => showPromises(false)} />
          </Suspense>
        </ErrorBoundary>
      )}
    </section>
  )
}

/** The number of steps in the schedule, which is the same in every variant. */
const stepCount = ({ scenes }: RunSnapshots): number => (scenes[0]?.length ?? 1) - 1

/** The step at the cursor. */
const useStep = (shown: RunSnapshots): number => Math.min(stepAt(useCursor()), stepCount(shown))

function StepNavigation({ shown }: { readonly shown: RunSnapshots }) {
  const step = useStep(shown)
  const last = stepCount(shown)
  const words = shown.scenes[0]?.[step]?.words
  return (
    <>
      <output className="quiet where">
        {step === 0 ? (
          'before the first step'
        ) : (
          <>
            <span className="after">after </span>
            {stepName(step)} of {last}, <code>{words}</code>
          </>
        )}
      </output>
      <span className="step-way">
        <button
          type="button"
          className="icon bare"
          aria-label="One step back"
          title="One step back; nothing changes"
          disabled={step === 0}
          onClick={() => goToStep(step - 1)}
        >
          <Icon name="previous" />
        </button>
        <button
          type="button"
          className="icon bare"
          aria-label="One step on"
          title="One step on"
          disabled={step === last}
          onClick={() => goToStep(step + 1)}
        >
          <Icon name="next" />
        </button>
      </span>
    </>
  )
}

/** Placed at the bottom, so that a growing diagram does not move the button under the pointer. */
function NextSteps({ shown }: { readonly shown: RunSnapshots }) {
  return <Steps shown={shown} step={useStep(shown)} last={stepCount(shown)} />
}

/** The minimum number of slots per log, so that the layout does not shift with each record. */
const MIN_SLOTS = 3

type DiagramsProps = { readonly shown: RunSnapshots; readonly body: RefObject<HTMLDivElement | null> }

function Diagrams({ shown, body }: DiagramsProps) {
  const step = useStep(shown)
  const { scenes, run, questions } = shown
  const ends = scenes.flatMap((moments) => moments.flatMap(({ state }) => state.logs.map((log) => log.length)))
  const slots = Math.max(MIN_SLOTS, ...ends)
  useScrollToSelected(shown, body)
  return (
    <div className="pictures" style={{ '--slots': slots } as CSSProperties}>
      {scenes.map((moments, variant) => {
        const question = questions[variant]
        const trace = run.answers[variant]?.trace
        const spec = run.scenario.variants[variant]
        if (!question || !trace || !spec) return null
        const { name } = spec
        return <VariantDiagram key={variant} {...{ moments, variant, question, trace, name, step, slots, shown }} />
      })}
    </div>
  )
}

/**
 * Scrolls the selected variant into view if not all variants fit. Does nothing in the narrow layout, where the whole
 * page scrolls.
 */
function useScrollToSelected(shown: RunSnapshots, body: RefObject<HTMLDivElement | null>): void {
  const variant = useAppState((state) => selectedEvent(state)?.variant)
  const narrow = useScreenSize() === 'narrow'
  // biome-ignore lint/correctness/useExhaustiveDependencies: what another run shows has its places anew.
  useEffect(() => {
    const frame = body.current
    const picture = variant === undefined ? undefined : frame?.querySelectorAll<HTMLElement>('.picture-of')[variant]
    if (!frame || !picture || narrow) return undefined
    // The frame shrinks when the steps panel below it expands.
    const resized = new ResizeObserver(() => scrollIntoFrame(frame, picture))
    resized.observe(frame)
    return () => resized.disconnect()
  }, [variant, narrow, shown])
}

/** Scrolls as little as possible. If the element is too tall, its top is shown. */
function scrollIntoFrame(frame: HTMLElement, part: HTMLElement): void {
  const [seen, own] = [frame.getBoundingClientRect(), part.getBoundingClientRect()]
  if (own.top < seen.top) frame.scrollTop -= seen.top - own.top
  else if (own.bottom > seen.bottom) frame.scrollTop += Math.min(own.bottom - seen.bottom, own.top - seen.top)
}

type VariantProps = {
  readonly moments: readonly Snapshot[]
  readonly variant: number
  readonly question: PartitionSpec
  readonly trace: Trace
  readonly name: string
  readonly step: number
  readonly slots: number
  readonly shown: RunSnapshots
}

function VariantDiagram({ moments, variant, question, trace, name, step, slots, shown }: VariantProps) {
  const moment = moments[step]
  if (!moment) return null
  const { records, blocked } = outcomesAt(trace, step)
  const lost = new Set(records.flatMap(({ id, lost, unseen }) => ((lost ?? unseen) === undefined ? [] : [id])))
  const acks = question.config.acks
  const onRow = (row: number) => selectEvent(variant, row)
  return (
    <section className="picture-of" aria-label={`The partition, ${name}`}>
      <div className="picture-logs">
        <h3>
          <Badge index={variant} /> <span>{name}</span>
        </h3>
        <Logs {...{ name, moments, acks, lost, step, slots }} />
        <RealRunNotes {...{ variant, shown }} />
      </div>
      <div className="picture-told">
        <div className="row-of picture-says">
          <Producers {...{ trace, step, acks, blocked, onRow }} />
        </div>
        <RecordList {...{ name, trace, moments, step, onRow }} />
        <StepEffects {...{ moment, trace, step, onRow }} />
      </div>
    </section>
  )
}

type StepEffectsProps = Pick<VariantProps, 'trace' | 'step'> & {
  readonly moment: Snapshot
  readonly onRow: (row: number) => void
}

/** The effects of the step at the cursor in this variant, or the reason why it was skipped. */
function StepEffects({ moment, trace, step, onRow }: StepEffectsProps) {
  return (
    <p className="happened">
      {moment.skipped !== undefined && (
        <span className="unsure">
          {moment.words === 'p' ? 'The producer waits: ' : 'Not possible here, so nothing happens: '}
          {moment.skipped}
        </span>
      )}
      {describeStepEffects(trace, step).map(({ said, isBad }, nth) => (
        <Fragment key={nth}>
          <span className={isBad ? 'bad' : undefined}>
            {isBad && <span aria-hidden="true">✕ </span>}
            <RichTextView richText={said} onRow={onRow} />
          </span>{' '}
        </Fragment>
      ))}
    </p>
  )
}

/** Lists the runs of this schedule, or of a prefix of it, on real brokers, and whether they match the model. */
function RealRunNotes({ variant, shown }: Pick<VariantProps, 'variant' | 'shown'>) {
  return (
    <>
      {realRunsOfVariant(shown.run.scenario, variant).map((real) => (
        <RealRunNote key={`${real.release} ${real.name}`} real={real} last={stepCount(shown)} />
      ))}
    </>
  )
}

/** The explanation of a difference is collapsed by default. */
function RealRunNote({ real, last }: { readonly real: RealRun; readonly last: number }) {
  const note = differenceNote(real)
  const taken = realStepCount(real)
  const upTo = taken < last ? `, to step ${taken}` : ''
  if (note === undefined) {
    return (
      <p className="real good">
        <span aria-hidden="true">● </span>real Kafka {real.release} did the same{upTo}
      </p>
    )
  }
  return (
    <details className="real unsure">
      <summary>
        <span aria-hidden="true">◐ </span>real Kafka {real.release}
        {realDifferenceSuffix(real)}
        {upTo}
      </summary>
      {note}.
    </details>
  )
}
