import { useMemo } from 'react'
import { comparedIn } from '../../../app/state/results.ts'
import { differenceNote } from '../realBrokers/notes.ts'
import { scheduleInWords } from '../scenario/scheduleText.ts'
import type { StepSnapshot } from '../simulation/snapshots.ts'
import { type RunSnapshots, shownOf } from './stepEdits.ts'
import './sections.css'
import './partition.css'
import './logs.css'
import { type CSSProperties, Fragment, useDeferredValue } from 'react'
import { variantName } from '../../../analysis/results/headline/variantNames.ts'
import { Icon } from '../../../app/controls/Icon.tsx'
import { RichTextView } from '../../../app/controls/RichTextView.tsx'
import { type Run, useAppState } from '../../../app/state/state.ts'
import { selectEvent } from '../../../app/state/view/view.ts'
import { useCursor } from '../../../app/timeline/cursor/useCursor.ts'
import type { Trace } from '../../../base/core/trace/trace.ts'
import { describeRealDifference } from '../realBrokers/differences.ts'
import { realRunsOfVariant, realStepCount } from '../realBrokers/realBrokers.ts'
import type { RealRun } from '../realBrokers/realRun.ts'
import { outcomesAt } from '../results/recordOutcomes.ts'
import { describeStepEffects } from '../results/stepEffects.ts'
import type { PartitionSpec } from '../scenario/world.ts'
import { stepOfInstant } from '../scenario/world.ts'
import { goToStep } from './cursor.ts'
import { Logs } from './Logs.tsx'
import { Producers, RecordList } from './Producers.tsx'
import { Steps } from './Steps.tsx'

/**
 * Shows the partition at the cursor's step for the compared variants (logs, producer and record list), and the possible next
 * steps.
 */
export default function Partition() {
  // Deferred so that the timelines render first.
  const run = useDeferredValue(useAppState((state) => state.run))
  return run?.scenario.lab === 'replication' ? <PartitionSection run={run} /> : null
}

function PartitionSection({ run }: { readonly run: Run }) {
  const shown = useMemo(() => shownOf(run), [run])
  const step = Math.min(stepOfInstant(useCursor()), stepCount(shown))
  // The buttons come first, so that a growing diagram does not move them under the pointer.
  return (
    <div className="partition">
      <div className="row-of">
        <StepNavigation shown={shown} step={step} />
      </div>
      <Steps shown={shown} step={step} last={stepCount(shown)} />
      <Diagrams shown={shown} step={step} />
    </div>
  )
}

/** The number of steps in the schedule, which is the same in every variant. */
const stepCount = ({ byVariant }: RunSnapshots): number => (byVariant[0]?.length ?? 1) - 1

function StepNavigation({ shown, step }: Pick<VariantProps, 'shown' | 'step'>) {
  const last = stepCount(shown)
  const words = shown.byVariant[0]?.[step]?.words
  return (
    <>
      <output className="where">
        {step === 0 ? 'Before the first step' : `After step ${step} of ${last}: ${scheduleInWords(words)}`}
      </output>
      <span>
        <button
          type="button"
          className="icon bare"
          aria-label="Previous step"
          title="Previous step"
          disabled={step === 0}
          onClick={() => goToStep(step - 1)}
        >
          <Icon name="previous" />
        </button>
        <button
          type="button"
          className="icon bare"
          aria-label="Next step"
          title="Next step"
          disabled={step === last}
          onClick={() => goToStep(step + 1)}
        >
          <Icon name="next" />
        </button>
      </span>
    </>
  )
}

/** The minimum number of slots per log, so that the layout does not shift with each record. */
const MIN_SLOTS = 3

function Diagrams({ shown, step }: Pick<VariantProps, 'shown' | 'step'>) {
  const { byVariant, run, questions } = shown
  const ends = byVariant.flatMap((snapshots) => snapshots.flatMap(({ state }) => state.logs.map((log) => log.length)))
  const slots = Math.max(MIN_SLOTS, ...ends)
  const compared = comparedIn(
    run,
    useAppState((state) => state.view.chosen.compared),
  )
  return (
    <div className="pictures" style={{ '--slots': slots } as CSSProperties}>
      {byVariant.map((snapshots, variant) => {
        const question = questions[variant]
        const trace = run.traces[variant]
        if (!question || !trace || !compared.includes(variant)) return null
        const name = variantName(run.scenario, variant)
        return <VariantDiagram key={variant} {...{ snapshots, variant, question, trace, name, step, slots, shown }} />
      })}
    </div>
  )
}

type VariantProps = {
  readonly snapshots: readonly StepSnapshot[]
  readonly variant: number
  readonly question: PartitionSpec
  readonly trace: Trace
  readonly name: string
  readonly step: number
  readonly slots: number
  readonly shown: RunSnapshots
}

function VariantDiagram({ snapshots, variant, question, trace, name, step, slots, shown }: VariantProps) {
  const snapshot = snapshots[step]
  if (!snapshot) return null
  const { records, blocked } = outcomesAt(trace, step)
  const lost = new Set(records.flatMap(({ id, lost, unseen }) => ((lost ?? unseen) === undefined ? [] : [id])))
  const acks = question.config.acks
  const onRow = (row: number) => selectEvent(variant, row)
  return (
    <section className="picture-of" aria-label={`Partition, ${name}`}>
      <div className="picture-logs">
        <h3>{name}</h3>
        <Logs {...{ name, snapshots, acks, lost, step, slots }} />
        {realRunsOfVariant(shown.run.scenario, variant).map((real) => (
          <RealRunNote key={`${real.release} ${real.name}`} real={real} last={stepCount(shown)} />
        ))}
      </div>
      <div className="picture-details">
        <div className="row-of">
          <Producers {...{ trace, step, acks, blocked, onRow }} />
        </div>
        <RecordList {...{ name, trace, snapshots, step, onRow }} />
        <StepEffects {...{ snapshot, trace, step, onRow }} />
      </div>
    </section>
  )
}

type StepEffectsProps = Pick<VariantProps, 'trace' | 'step'> & {
  readonly snapshot: StepSnapshot
  readonly onRow: (row: number) => void
}

/** The effects of the step at the cursor in this variant, or the reason why it was skipped. */
function StepEffects({ snapshot, trace, step, onRow }: StepEffectsProps) {
  return (
    <p className="happened">
      {snapshot.skipped !== undefined && (
        <span className="unsure">
          {snapshot.words === 'p' ? 'The producer waits. ' : 'This variant skips the step. '}
          {snapshot.skipped}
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

/** Whether a run of this schedule, or of a prefix of it, on real brokers matches the model. */
function RealRunNote({ real, last }: { readonly real: RealRun; readonly last: number }) {
  const note = differenceNote(real)
  const taken = realStepCount(real)
  const upTo = taken < last ? ` (recorded up to step ${taken})` : ''
  if (note === undefined) {
    return (
      <p className="real good">
        <span aria-hidden="true">● </span>Real Kafka {real.release} behaves the same{upTo}.
      </p>
    )
  }
  return (
    <details className="real unsure">
      <summary>
        <span aria-hidden="true">◐ </span>
        {describeRealDifference(real)}
        {upTo}
      </summary>
      {note}
    </details>
  )
}
