// The table of a run, its headings, and the edits of its schedule.

import type { StepHeading, StepsModel } from '../../../analysis/results/steps/stepTable.ts'
import { eventsOfKind, fieldOf, type Trace } from '../../../base/core/trace/trace.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import {
  CRASH,
  DETECT,
  DROP_BEHIND,
  DROP_SLOW,
  FETCH,
  FETCH_LOST,
  formatSchedule,
  kindOf,
} from '../../../simulation/replication/input/schedule.ts'
import { STEP_MS } from '../../../simulation/replication/input/world.ts'
import { RECORD_APPENDED, SENT_TO_NOBODY } from '../../../simulation/replication/trace/events.ts'
import { recordRange } from '../../../simulation/replication/trace/names.ts'
import { describeStep, stepHeading } from '../../../simulation/replication/trace/stepWords.ts'
import { stepAt } from '../results/recordOutcomes.ts'
import { partitionInputOf } from '../scenario/compile.ts'
import { SCHEDULE_PATH, scheduleOf, setReplication } from '../scenario/edit.ts'
import { stepsOf } from '../scenario/scheduleText.ts'
import { describeFetch } from './fetches.ts'
import { logRowsOf } from './logRows.ts'
import { optionsAfter } from './options.ts'
import { spanRowsOf } from './spanRows.ts'

const failures = [FETCH_LOST, DROP_BEHIND, DROP_SLOW, CRASH]

/** The id of the record that each step writes, by step. */
const writtenRecords = (trace: Trace): Map<number, number> =>
  new Map(
    eventsOfKind(trace, RECORD_APPENDED, SENT_TO_NOBODY).map((event) => [
      stepAt(trace, event),
      fieldOf(trace, event, 'record'),
    ]),
  )

/** A write or a fetch names its records, unless they differ between the variants. A rejected write gets no id. */
function headingsOf({
  scenario,
  traces,
}: {
  readonly scenario: Scenario
  readonly traces: readonly Trace[]
}): StepHeading[] {
  const written = traces.map(writtenRecords)
  return scheduleOf(scenario).map((step, n) => {
    const ids = [...new Set(written.flatMap((records) => records.get(n + 1) ?? []))]
    const fetches = [...new Set(traces.map((trace) => describeFetch(trace, n + 1)))]
    const fetch = kindOf(step) === FETCH && fetches.length === 1 ? fetches[0] : undefined
    return {
      text: ids.length === 1 ? `${recordRange(ids)} is sent` : (fetch ?? stepHeading(step)),
      short: kindOf(step) === DETECT ? 'Crash detected' : undefined,
      description: describeStep(step),
      isFailure: failures.includes(kindOf(step)),
    }
  })
}

export const steps: StepsModel = {
  stepMs: STEP_MS,
  path: SCHEDULE_PATH,
  headingsOf,
  tableOf(trace, scenario, variant) {
    const { question, steps } = partitionInputOf(scenario, variant).partition
    return { spanRows: spanRowsOf(trace, steps.length, question.config), logs: logRowsOf(trace, steps.length) }
  },
  editedSteps(scenario, earlier) {
    const [now, before] = [scenario, earlier].map(scheduleOf)
    const sharedLength = (a: readonly number[], b: readonly number[]): number =>
      [...a, -1].findIndex((step, n) => step !== b[n])
    const first = sharedLength(now, before)
    return {
      first: first + 1,
      last: now.length - sharedLength(now.slice(first).reverse(), before.slice(first).reverse()),
    }
  },
  nameRecords: recordRange,
  optionsAfter,
  withSteps(scenario, kept, removed, ...added) {
    const edited = scheduleOf(scenario).toSpliced(kept, removed, ...added.flatMap((id) => stepsOf(id)))
    return setReplication(scenario, { schedule: formatSchedule(edited) })
  },
}
