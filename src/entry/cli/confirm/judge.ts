// Compares a real run with the range of the simulated ones. Times are in ms.

import type { Run } from '../../../analysis/results/run.ts'
import { formatDuration, formatResultDuration } from '../../../base/core/text/duration.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { eventsOfKind, type RealEvent } from './events.ts'
import type { RealLab, RealPlan, RealResult } from './plan.ts'

/** Real processes are often 0.1 to 1 s later than Kafka's rules say. */
const TOLERANCE = 1000
/** Of a count. */
const SHARE = 0.1
/** A broker that starts this much later or sooner than simulated makes it another scenario. */
const MAX_START_DIFFERENCE = 5000
const MAX_IN_FLIGHT = 5
const LEAST_IDLE_CORES = 0.1

export type SimulatedRange = { readonly value: number; readonly min: number; readonly max: number }

export type RealMeasure = { readonly value: number; readonly tolerance: number; readonly agrees: boolean }

export type JudgedRun = {
  /** `disturbed`: it differs, but a busy machine can be the reason. */
  readonly verdict: 'agrees' | 'differs' | 'disturbed'
  readonly measures: { readonly [id: string]: RealMeasure }
  /** Sentences about the machine. */
  readonly notes: readonly string[]
  readonly lane: RealResult['lane']
  readonly events: readonly RealEvent[]
}

/** Over the seeds and fault times of the answer's table. */
export function simulatedRange({ readings, analysis }: Run, variant: number, id: string): SimulatedRange {
  const value = readings[variant][id]?.value ?? 0
  const { min = value, max = value } = analysis?.answers[variant].spreads[id] ?? {}
  return { value, min, max }
}

function describeDisturbance(events: readonly RealEvent[]): string | undefined {
  // A process is late on purpose after a pause, and while it starts.
  const struck = new Set(
    ['SIGSTOP', 'start'].flatMap((kind) => eventsOfKind(events, kind)).map(({ process }) => process),
  )
  const late = eventsOfKind(events, 'late').find(
    ({ process, text }) => !struck.has(process) && Number(text) > TOLERANCE / 2,
  )
  if (late)
    return `The machine was busy: at ${formatResultDuration(late.at)}, a process was ${formatDuration(Number(late.text))} late.`
  const isFull = eventsOfKind(events, 'idle-cores').some(({ text }) => Number(text) < LEAST_IDLE_CORES)
  return isFull ? 'The machine was busy: its cores were hardly ever idle.' : undefined
}

/** The longest start of a broker during the run, without the wait for its old session. */
function startupTimeIn(events: readonly RealEvent[], until: number): number | undefined {
  const times = eventsOfKind(events, 'start')
    .filter(({ process }) => process.startsWith('broker'))
    .map((start) => {
      const [registering, registered, started] = ['registering', 'registered', 'started'].map(
        (wanted) =>
          eventsOfKind(events, wanted).find(({ process, at }) => process === start.process && at > start.at)?.at ??
          until,
      )
      return registering - start.at + started - registered
    })
  return times.length > 0 ? Math.max(...times) : undefined
}

export function judgeRun(
  run: Run,
  variant: number,
  lab: RealLab,
  plan: RealPlan,
  events: readonly RealEvent[],
): JudgedRun {
  const { measures: values, lane } = lab.resultOf(events, plan)
  const startup = startupTimeIn(events, plan.until)
  const difference = Math.abs((startup ?? plan.startupTime) - plan.startupTime)
  const isComparable = difference <= MAX_START_DIFFERENCE
  const time = TOLERANCE + (isComparable ? difference : 0)
  const toleranceOf = (id: string, most: number): number => {
    if (labOf(run.scenario).measures[id].unit === 'ms') return time
    // If no simulated run loses a record, 1 lost record is a difference.
    const { partitions, recordEvery } = plan.workload
    const ofRequests = most > 0 ? Math.max(Math.ceil(most / 2), MAX_IN_FLIGHT * partitions) : 0
    if (lab.inFlightCounts?.includes(id)) return most > 0 ? Math.max(Math.ceil(most / 2), MAX_IN_FLIGHT) : 0
    // A small count does not come from the length of the outage, so it does not get all records of the tolerated time.
    const ofTime = lab.recordCounts.includes(id) ? partitions * Math.ceil(time / recordEvery) : 0
    return Math.max(Math.min(ofTime, ofRequests), Math.floor(SHARE * most))
  }
  const measures = Object.entries(values).map(([id, value]): [string, RealMeasure] => {
    const { min, max } = simulatedRange(run, variant, id)
    const tolerance = toleranceOf(id, max)
    return [id, { value, tolerance, agrees: min - tolerance <= value && value <= max + tolerance }]
  })
  const disturbance = describeDisturbance(events)
  const slowStart =
    startup &&
    `A broker started in ${formatResultDuration(startup)} instead of ${formatDuration(plan.startupTime)}. ${isComparable ? 'The tolerance includes the difference' : `To compare, use --set startupTime=${startup}`}.`
  const allMeasuresAgree = measures.every(([, { agrees }]) => agrees)
  const verdictOfDifference = disturbance || !isComparable ? 'disturbed' : 'differs'
  return {
    verdict: allMeasuresAgree ? 'agrees' : verdictOfDifference,
    measures: Object.fromEntries(measures),
    notes: [disturbance, slowStart].flatMap((note) => note || []),
    lane,
    events,
  }
}
