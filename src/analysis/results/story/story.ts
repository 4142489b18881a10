// The story of a result: a few recorded events in order of time, from the fault to the outcome.
//
// The chain of causes of the outcome is no story. Most of its links are routine messages, and of 2 failed attempts it
// has only the second. So the story also takes the events that end the parts of the measured wait, and keeps only what
// the lab calls a milestone. For a frozen leader, that is the freeze at 5 s, the end of its session and the election at
// 14 s, the producer's request timeout at 36 s, and the acknowledgment. If there are too many, those that end the
// longest parts stay. Of a timeout that repeats, the first and the last stay.

import { groupBy } from '../../../base/core/groupBy.ts'
import { memoize } from '../../../base/core/memoize.ts'
import { lengthOf, totalLengthOf } from '../../../base/core/range.ts'
import { isTimeoutKey } from '../../../base/core/timers.ts'
import { FAULT, HEALED } from '../../../base/core/trace/eventKinds.ts'
import {
  fieldOf,
  firstRowFrom,
  hasKind,
  rowsOfKind,
  ruleOf,
  subjectOf,
  type Trace,
  timeOfRow,
} from '../../../base/core/trace/trace.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { topicsOf } from '../headline/headline.ts'
import { figureOf, isProblem, measureOf } from '../measures.ts'
import { isIdleIn } from '../notes/untested.ts'
import type { Compared, Milestone } from '../result.ts'
import { type Run, waitsIn } from '../run.ts'
import { chainOf, keyRowOf } from '../view.ts'
import type { WaitPart } from '../waits/wait.ts'
import { briefOf, faultSentenceOf } from './mainCauses.ts'
import { notableRows } from './notableEvents.ts'

export type StoryStep = {
  readonly row: number
  /** In ms. */
  readonly at: number
  /** A `repair` is the end of a fault. */
  readonly role: Milestone['role'] | 'repair'
  /** One sentence, without the time of the event. */
  readonly text: string
  readonly tone: 'failed' | 'kernel' | 'setting' | 'leader' | 'working' | 'plain'
  /** How often the same has happened on the way to the result, this step included. */
  readonly nth: number
  /** The share of the measured wait that ends with this event, from 0 to 1. */
  readonly share: number
}

export type Story = {
  /** In order of time. Empty if only routine events happen. */
  readonly steps: readonly StoryStep[]
  /** The last step is the outcome. A count of 0 has no such event, and neither has a wait that outlasts the run. */
  readonly hasOutcome: boolean
  /** A sentence after the steps, if they are not the whole result. */
  readonly remark: string | undefined
}

export const MAX_STORY_STEPS = 6

/** The causes of this many of the longest parts are followed. */
const FOLLOWED_PARTS = 4
/** The end of a timed part with this share of the wait is told, even if it is no milestone. */
const LARGE_SHARE = 0.3
/** A story without a result chooses among this many milestones. */
const MAX_UNLINKED = 12

/** The id of the measure that the headline about these variants starts with. */
export const storyMeasureOf = (run: Run, compared: Compared): string =>
  topicsOf(run, [compared[0], compared[1] ?? compared[0]])?.main ?? measureOf(run)

const storiesOf = memoize((_: Run) => new Map<string, Story>())

/** The story of a measure in a variant. It is computed once for a run. */
export function storyOf(run: Run, variant: number, measure: string): Story {
  const key = `${variant} ${measure}`
  const story = storiesOf(run).get(key) ?? buildStory(run, variant, measure)
  storiesOf(run).set(key, story)
  return story
}

type Subject = {
  readonly run: Run
  readonly variant: number
  readonly measure: string
  readonly trace: Trace
  readonly parts: readonly WaitPart[]
  readonly isCount: boolean
}

/** A possible step. Without a `text`, it gets the lab's sentence if it is chosen. */
type Candidate = Pick<StoryStep, 'row' | 'role' | 'share'> &
  Pick<Milestone, 'premise'> & { readonly text?: string | undefined }

function buildStory(run: Run, variant: number, measure: string): Story {
  const trace = run.traces[variant]
  const parts = waitsIn(run, variant).find((wait) => wait.measure === measure)?.parts ?? []
  const isCount = labOf(run.scenario).measures[measure]?.unit === 'count'
  const subject = { run, variant, measure, trace, parts, isCount }
  const outcome = outcomeOf(subject)
  const rows = rowsBehind(subject, outcome).filter((row) => row <= (outcome ?? Infinity))
  const faults = faultsBehind(subject, rows, outcome ?? trace.rows)
  const others = milestonesAmong(subject, rows, outcome).filter(({ row }) => faults.every((each) => each.row !== row))
  const steps = mostTelling(trace, [...faults, ...others], outcome).map(({ row, role, text, nth, share }) => ({
    row,
    at: timeOfRow(trace, row),
    role,
    text: text ?? briefOf(run.model.events.causes(trace, row, run.scenario, variant)[0]),
    tone: (row === outcome && toneOfOutcome(subject, role)) || toneOfStep(trace, { row, role, share }),
    nth,
    share,
  }))
  return { steps, hasOutcome: outcome !== undefined, remark: remarkOn(subject, outcome) }
}

function remarkOn({ run, variant, measure, isCount }: Subject, outcome: number | undefined): string | undefined {
  const { rows = [], atLeast } = run.readings[variant][measure] ?? {}
  if (!isCount && atLeast) return 'The run ends before the wait does.'
  const figure = figureOf(run, measure, variant)
  return (outcome === undefined || (isCount && rows.length > 1)) && figure !== ''
    ? `In the whole run: ${figure}.`
    : undefined
}

/** The row of the first event that a count counts, or of the end of a wait. */
function outcomeOf({ run, variant, measure, trace, parts, isCount }: Subject): number | undefined {
  const { row = -1, atLeast } = run.readings[variant][measure] ?? {}
  const roleOf = (each: number): string | undefined => run.model.events.milestoneOf(trace, each)?.role
  const own = row > 0 && row < trace.rows ? row : undefined
  if (isCount) return own && ([own, keyRowOf(run, variant, measure)].find((each) => roleOf(each) === 'harm') ?? own)
  if (atLeast) return undefined
  const end = parts.at(-1)?.to
  if (end === undefined || (own && timeOfRow(trace, own) >= end && (roleOf(own) ?? 'end') === 'end')) return own
  // The event of some readings is what explains the wait. Its end is among the events of its last instant.
  const first = firstRowFrom(trace, end)
  const last = Array.from({ length: firstRowFrom(trace, end + 1) - first }, (_, n) => first + n)
  return (
    last.find((each) => roleOf(each) === 'election') ??
    last.findLast((each) => (roleOf(each) ?? 'harm') !== 'harm') ??
    last.find((each) => hasKind(trace, each, HEALED)) ??
    last.find((each) => each === parts.at(-1)?.row) ??
    last.at(0)
  )
}

/** The rows that lead to the result. If it has no event, they are the first milestones of the run. */
function rowsBehind({ run, variant, measure, trace, parts }: Subject, outcome: number | undefined): number[] {
  const isRecorded = (row: number): boolean => row > 0 && row < trace.rows
  const own = run.readings[variant][measure]?.row ?? -1
  if (!isRecorded(own) && parts.length === 0) {
    const rows: number[] = []
    for (const row of notableRows(trace)) {
      const role = run.model.events.milestoneOf(trace, row)?.role
      if (role && role !== 'end' && rows.push(row) === MAX_UNLINKED) break
    }
    return rows
  }
  const longest = parts.toSorted((a, b) => lengthOf(b) - lengthOf(a)).slice(0, FOLLOWED_PARTS)
  const events = new Set([outcome ?? own, own, keyRowOf(run, variant, measure), ...longest.map(({ row }) => row)])
  const causes = [...events].filter(isRecorded).flatMap((row) => [...chainOf(run, { variant, row }).rows])
  return [...new Set([...causes, ...parts.map(({ row }) => row)])].filter(isRecorded)
}

/**
 * The starts and ends of the faults among `rows`, up to the row `last`. A wait for something that never comes has no
 * link to its fault. All faults that have an effect then count.
 */
function faultsBehind({ run, variant, trace }: Subject, rows: readonly number[], last: number): Candidate[] {
  const indexOf = (row: number): number => fieldOf(trace, row, 'fault')
  const all = rowsOfKind(trace, FAULT).filter((row) => row <= last)
  const linked = all.filter((row) => rows.includes(row))
  const starts = linked.length > 0 ? linked : all.filter((row) => !isIdleIn(run, variant, indexOf(row)))
  const ends = rowsOfKind(trace, HEALED).filter((row) => row <= last)
  const described = starts.map((row) => ({ row, text: faultSentenceOf(run, variant, row) }))
  // The failure of a zone has an event for each of its nodes.
  const textAt = new Map(described.flatMap(({ row, text }) => (text ? [[timeOfRow(trace, row), text]] : [])))
  const distinct = groupBy(
    described.map(({ row, text }) => ({ row, text: text ?? textAt.get(timeOfRow(trace, row)) })),
    ({ row, text }) => `${timeOfRow(trace, row)} ${text ?? row}`,
  )
  return [...distinct.values()].flatMap(([{ row, text }]): Candidate[] => {
    const end = ends.findIndex(
      (each) => each > row && indexOf(each) === indexOf(row) && subjectOf(trace, each) === subjectOf(trace, row),
    )
    const repairs = end < 0 ? [] : ends.splice(end, 1)
    // Equal faults of several nodes share a sentence, but the event of an end names only its own node.
    const together = all.filter((each) => timeOfRow(trace, each) === timeOfRow(trace, row))
    const alike = text ? together.filter((each) => faultSentenceOf(run, variant, each) === text) : []
    const count = new Set(alike.map(indexOf)).size
    const ending = count > 1 ? `${count === 2 ? 'Both' : `All ${count}`} faults end.` : undefined
    return [
      { row, role: 'fault', text, share: 0 },
      ...repairs.map((each) => ({ row: each, role: 'repair', text: ending, share: 0 }) as const),
    ]
  })
}

/** Whether a setting such as a backoff ends a part. A timeout that does so has a milestone. */
const isInterval = ({ model, scenario }: Run, variant: number, { rule }: WaitPart): boolean =>
  rule.setting !== undefined && !isTimeoutKey(model.timers?.(scenario, variant) ?? [], rule.setting)

function milestonesAmong(
  { run, variant, trace, parts }: Subject,
  rows: readonly number[],
  outcome: number | undefined,
): Candidate[] {
  const total = totalLengthOf(parts) || 1
  const partsByRow = groupBy(parts, ({ row }) => row)
  const told = rows.map((row) => (row === outcome ? row : (run.model.events.milestoneOf(trace, row)?.repeats ?? row)))
  const candidates = [...new Set(told)].flatMap((row): Candidate | [] => {
    const own = partsByRow.get(row) ?? []
    const share = totalLengthOf(own) / total
    const milestone = run.model.events.milestoneOf(trace, row)
    if (row === outcome) return { row, share, role: 'end', ...milestone }
    if (milestone && milestone.role !== 'end') return { row, share, ...milestone }
    const ended = own.find(
      (part) =>
        isInterval(run, variant, part) && part.to === timeOfRow(trace, row) && lengthOf(part) >= LARGE_SHARE * total,
    )
    return ended ? { row, share, role: 'change', text: `The wait for ${ended.label} ends.` } : []
  })
  for (const { premise } of [...candidates])
    if (premise && candidates.every(({ row }) => row !== premise.row))
      candidates.push({ ...premise, role: 'change', share: 0 })
  return candidates
}

const ranks: { readonly [role in StoryStep['role']]: number } = {
  fault: 4,
  expiry: 3,
  repair: 3,
  election: 3,
  harm: 2,
  change: 1,
  end: 0,
}
/** An event that ends the whole wait gains this much rank. */
const RANK_OF_WAIT = 10

/** The candidates that stay, in order of time. The first fault and the outcome always do. */
function mostTelling(
  trace: Trace,
  candidates: readonly Candidate[],
  outcome: number | undefined,
): (Candidate & { nth: number })[] {
  const ordered = candidates.toSorted((a, b) => a.row - b.row)
  const origin = ordered.find(({ role }) => role === 'fault') ?? ordered[0]
  const alike = groupBy(ordered, ({ row, role, text }) =>
    role === 'fault' || role === 'repair'
      ? role
      : (text ?? `${role} ${subjectOf(trace, row)} ${ruleOf(trace, row).id}`),
  )
  const ranked = [...alike.values()].flatMap((group) => {
    const share = group.reduce((sum, each) => sum + each.share, 0)
    return group.flatMap((candidate, n) => {
      const isNeeded = candidate === origin || candidate.row === outcome
      const isBetween = n > 0 && n < group.length - 1
      const isRepeat = candidate.role === 'change' ? n > 0 : isBetween && group.length > MAX_STORY_STEPS - 2
      if (isRepeat && !isNeeded) return []
      const rank = isNeeded ? Number.MAX_VALUE : isBetween ? 0 : ranks[candidate.role] + RANK_OF_WAIT * share
      // Only the parts of a wait have each repeat. A chain of causes can skip some.
      const isCounted = candidate.role === 'expiry' && candidate.text && group.every((each) => each.share > 0)
      return { ...candidate, rank, nth: isCounted ? n + 1 : 1 }
    })
  })
  return ranked
    .sort((a, b) => b.rank - a.rank || a.row - b.row)
    .slice(0, MAX_STORY_STEPS)
    .sort((a, b) => a.row - b.row)
}

export function toneOfStep(trace: Trace, { row, role, share }: Candidate): StoryStep['tone'] {
  if (role === 'fault' || role === 'harm') return 'failed'
  if (role === 'election') return 'leader'
  if (role === 'repair') return 'working'
  const { owner } = ruleOf(trace, row)
  return (role === 'expiry' || share > 0) && (owner === 'kernel' || owner === 'setting') ? owner : 'plain'
}

/** Undefined if the event keeps its usual color, as a timeout does that ends a wait. */
function toneOfOutcome(
  { run, variant, measure, parts, isCount }: Subject,
  role: StoryStep['role'],
): StoryStep['tone'] | undefined {
  const reading = run.readings[variant][measure]
  const declared = labOf(run.scenario).measures[measure]
  const isWait = !isCount && parts.length > 0
  if (reading?.fails || (!isWait && isProblem(declared, reading))) return 'failed'
  return (isWait || declared.better === 'more') && role !== 'expiry' && role !== 'election' ? 'working' : undefined
}

const storyMeasuresOf = memoize((run: Run) => memoize((compared: Compared) => storyMeasureOf(run, compared)))

/** The story of the headline's result in a variant. */
export const storyIn = (run: Run, compared: Compared, variant: number): Story =>
  storyOf(run, variant, storyMeasuresOf(run)(compared))
