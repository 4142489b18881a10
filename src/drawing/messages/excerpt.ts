// Decides what the diagram of one variant shows: its participants, arrows, bars and notes. Times are in ms.

import { chooseMainMeasure } from '../../analysis/results/mainMeasure.ts'
import { isExactIn } from '../../analysis/results/measures.ts'
import { remarkOnWholeRun, type Story, storyIn } from '../../analysis/results/story/story.ts'
import { formatInstantColumn } from '../../analysis/results/text/instantText.ts'
import { askedEventsOf } from '../../analysis/results/values.ts'
import type { ShownRun } from '../../analysis/results/view.ts'
import type { Range } from '../../base/core/range.ts'
import { formatCount, formatList } from '../../base/core/text/grammar.ts'
import type { EventIndex, Trace } from '../../base/core/trace/trace.ts'
import type { ClusterMessage, ClusterNode } from '../cluster/cluster.ts'
import { bySendTime, type MessageHistory } from './history.ts'
import { withAbsentTimer } from './parts/absentTimers.ts'
import { fullArrowOf, storyArrowsOf } from './parts/arrows.ts'
import { endingNoteOf } from './parts/bars.ts'
import { eventNote, selectEvents } from './parts/eventSelection.ts'
import { sentWithin } from './parts/exchanges.ts'
import { chooseParticipants } from './parts/participants.ts'
import type { Arrow, DiagramNote, DiagramParts, LifelineBar } from './parts/parts.ts'
import { writeStateNotes } from './parts/states.ts'
import { selectStory } from './parts/storySelection.ts'

export type Excerpt = {
  readonly trace: Trace
  /** In the order of their lifelines. */
  readonly nodes: readonly ClusterNode[]
  /** In the order in which they are sent. */
  readonly arrows: readonly Arrow[]
  readonly bars: readonly LifelineBar[]
  readonly notes: readonly DiagramNote[]
  /** The sentences below the last row. */
  readonly remarks: readonly string[]
  readonly hasAllMessages: boolean
  /** Returns the times of some instants as the diagram prints them. */
  formatTimes(instants: readonly number[]): string[]
}

export type ExcerptOptions = {
  readonly maxLifelines: number
  /** The range in which all messages are drawn. Without it, only those of the story are. */
  readonly allWithin?: Range | undefined
  /** An event that is drawn even if the story does not need it. */
  readonly selectedEvent?: EventIndex | undefined
}

/** More rows than this would make playback slow, and nobody would read them. */
const MAX_MESSAGES = 300

export function excerptOf(run: ShownRun, history: MessageHistory, options: ExcerptOptions): Excerpt {
  const { maxLifelines, allWithin, selectedEvent } = options
  const asked = askedEventsOf(run, history.variant)
  // A claim that names messages is only about those.
  const isClaim = asked.some((event) => history.messagesByEvent.has(event))
  const told = isClaim ? selectEvents(run, history, asked) : selectStory(history, storyToDraw(run, history.variant))
  const selection = withEvent(run, history, withAbsentTimer(history, told), selectedEvent)
  const inRange = allWithin ? sentWithin(history, allWithin) : []
  const arrows = allWithin
    ? withExtras(selection.messages, inRange.slice(0, MAX_MESSAGES))
    : storyArrowsOf([...new Set(selection.messages)], selection.bars)
  const { nodes, omitted } = chooseParticipants(history.nodes, { ...selection, arrows }, maxLifelines)
  const isShown = (name: string): boolean => nodes.some((node) => node.name === name)
  const shownArrows = arrows.filter(({ message }) => isShown(message.from) && isShown(message.to))
  const bars = selection.bars.filter(({ node }) => isShown(node))
  const notes = [...selection.notes, ...selection.bars.filter(({ node }) => !isShown(node)).map(endingNoteOf)]
  const isExact = isClaim || allWithin !== undefined || isExactIn(run.scenario)
  return {
    trace: history.trace,
    nodes,
    arrows: shownArrows,
    bars,
    notes: [...notes, ...writeStateNotes(history, { arrows: shownArrows, bars, notes })].filter(
      ({ phrases }) => phrases.length > 0,
    ),
    remarks: [selection.remark, describeOmitted(omitted), describeRest(inRange.length - MAX_MESSAGES)].filter(
      (remark) => remark !== undefined,
    ),
    hasAllMessages: allWithin !== undefined,
    formatTimes: (instants) => formatInstantColumn(run.scenario, instants, isExact),
  }
}

/**
 * Returns the steps of a variant's story that lead to its result. If they end with a timer that stops in time, the remark
 * says that the whole run is like that.
 */
function storyToDraw(run: ShownRun, variant: number): Story {
  const whole = storyIn(run, variant)
  const story = { ...whole, steps: whole.steps.filter(({ alike }) => !alike[0].isAside) }
  if (story.remark || story.outcome || story.steps.at(-1)?.role !== 'miss') return story
  return { ...story, remark: remarkOnWholeRun(run, variant, chooseMainMeasure(run)) }
}

/** Adds an event as a message or a note, unless the selection has it. */
function withEvent(
  run: ShownRun,
  history: MessageHistory,
  selection: DiagramParts,
  event: EventIndex | undefined,
): DiagramParts {
  if (event === undefined || event >= history.trace.eventCount) return selection
  const { messages, bars, notes } = selection
  const events = [...messages, ...notes].map((each) => each.event)
  if (events.includes(event) || bars.some(({ startEvent, endEvent }) => event === startEvent || event === endEvent))
    return selection
  const message = history.messagesByEvent.get(event)?.[0]
  if (message) return { ...selection, messages: [...messages, message] }
  return { ...selection, notes: [...notes, eventNote(run, history, event)] }
}

function withExtras(told: readonly ClusterMessage[], others: readonly ClusterMessage[]): Arrow[] {
  const isTold = new Set(told)
  const all = [...new Set([...told, ...others])].sort(bySendTime)
  return all.map((message) => ({ ...fullArrowOf(message), isExtra: !isTold.has(message) }))
}

function describeOmitted(names: readonly string[]): string | undefined {
  if (names.length === 0) return undefined
  return `The diagram has no room for ${names.length > 2 ? `${names.length} more nodes` : formatList(names)}.`
}

const describeRest = (count: number): string | undefined =>
  count > 0 ? `This range has ${formatCount(count, 'more message')}. Zoom in on the timeline to see them.` : undefined
