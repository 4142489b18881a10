// Selects what a diagram needs to tell the story of a result, which is the story of the Why panel. Times are in ms.
//
// A step about a timer becomes a bar, with the request that the timer waits for. Any other step becomes a note, with the
// few messages that lead to it. For example, a new leader has the votes that elect it.

import { isReply } from '../../../analysis/results/sequence.ts'
import type { Story, StoryStep } from '../../../analysis/results/story/story.ts'
import { capitalize, formatCount } from '../../../base/core/text/grammar.ts'
import type { ClusterMessage } from '../../cluster/cluster.ts'
import { type MessageHistory, participantAt } from '../history.ts'
import { holdBar, timerBar, usualEndingOf } from './bars.ts'
import { exchangeOf, handshakeBefore, holdOf, messagesBehind, requestOf, sentWithin } from './exchanges.ts'
import { intervalPartsOf } from './intervals.ts'
import type { DiagramNote, DiagramParts, LifelineBar, Phrase } from './parts.ts'

/** An election has two rounds, each with a request and a response. Any other step has only the last message that leads to it. */
const ELECTION_MESSAGES = 4
/** Up to this many lost messages are drawn even if no step needs them, because the user may have just lost one. */
const MAX_OTHER_LOSSES = 2
/** A story that needs no message gets this many, which show what the nodes usually exchange. */
const USUAL_MESSAGES = 4

export function selectStory(history: MessageHistory, { steps, remark }: Story): DiagramParts {
  const endsAt = steps.at(-1)?.at ?? history.trace.until
  const ofTimers = steps.flatMap(({ alike: [{ timed }] }) => (timed ? exchangeOf(history, timed.period, endsAt) : []))
  const ofSteps = steps.flatMap((step, n) => causesOf(history, step, steps.slice(0, n), n === steps.length - 1))
  const intervals = steps.map((step) => intervalPartsOf(history, step))
  const sent = intervals.flatMap((parts) => parts?.messages ?? [])
  const needed = withHandshakes(history, [...ofTimers, ...ofSteps, ...sent, ...fewLosses(history, endsAt)])
  const messages = needed.length > 0 ? needed : usualMessages(history, steps)
  const timers = steps.map((step, n) => intervals[n]?.bar ?? barOf(history, step)).filter((bar) => bar !== undefined)
  // That a request is held matters only while its sender's timer runs.
  const awaited = messages.filter(({ from, sentAt }) =>
    timers.some((bar) => bar.node === from && bar.from <= sentAt && sentAt < bar.to),
  )
  const holds = [...new Set(awaited.map((message) => holdOf(history, message)))]
    .filter((hold) => hold !== undefined)
    .map(holdBar)
  // A bar tells the step of a timer or of a held request, and an arrow tells that of a lost response.
  const toldRows = [...holds.map(({ startRow }) => startRow), ...messages.filter(isLostResponse).map(({ row }) => row)]
  const needsNote = ({ alike, row }: StoryStep, n: number): boolean =>
    !alike[0].timed && !intervals[n]?.bar && !toldRows.includes(row)
  return {
    messages,
    bars: [...timers, ...holds],
    notes: steps.filter(needsNote).map((step) => noteOf(history, step)),
    remark,
  }
}

const isLostResponse = (message: ClusterMessage): boolean => message.isLost === true && isReply(message)

/** Returns the messages that lead to a step since the last fault or expiry, each response with its request. */
function causesOf(
  history: MessageHistory,
  step: StoryStep,
  earlier: readonly StoryStep[],
  isLast: boolean,
): ClusterMessage[] {
  const { role, row, at, alike } = step
  const isRepeatedElection = role === 'election' && earlier.some((each) => each.role === 'election')
  if (role === 'expiry' || role === 'fault' || isRepeatedElection) return []
  const trigger = earlier.findLast((each) => each.role === 'expiry' || each.role === 'fault')
  const since = alike[0].timed ? at : (trigger?.at ?? at)
  // ApiVersions only repeats what the handshake shows, which is that the connection works.
  const behind = messagesBehind(history, row, since).filter(({ api, isLost }) => api !== 'ApiVersions' || isLost)
  const causes = behind.slice(0, role === 'election' ? ELECTION_MESSAGES : 1)
  if (role === 'end' && causes.length === 0) causes.push(...responseAt(history, participantAt(history, row), at))
  // On the way to the outcome, a response that succeeds is routine.
  const isRoutine = (message: ClusterMessage): boolean => isReply(message) && !message.error && !message.isLost
  const telling = role === 'change' && !isLast ? causes.filter((message) => !isRoutine(message)) : causes
  return telling.flatMap((message) => [message, requestOf(history, message) ?? message])
}

/** Returns the response that a node gets at an instant, if there is one. */
const responseAt = ({ messages }: MessageHistory, node: string, at: number): ClusterMessage[] =>
  messages.filter((each) => each.endsAt === at && each.to === node && isReply(each) && !each.isLost).slice(-1)

function fewLosses(history: MessageHistory, until: number): ClusterMessage[] {
  const lost = sentWithin(history, { from: 0, to: until }).filter(({ isLost }) => isLost)
  return lost.length <= MAX_OTHER_LOSSES ? lost : []
}

/** Adds the attempt to connect that succeeds, if the story has one that fails. */
function withHandshakes(history: MessageHistory, messages: readonly ClusterMessage[]): ClusterMessage[] {
  const failed = messages.findLast(({ kind, isLost }) => kind === 'tcp' && isLost)
  const requests = messages.filter((each) => each.kind === 'request' && !each.isLost)
  const handshakes = failed ? requests.flatMap((request) => handshakeBefore(history, request, failed.sentAt)) : []
  return [...new Set([...messages, ...handshakes])]
}

/** Returns the first messages between two nodes during the story, or else the last before it, or else the first after it. */
function usualMessages(history: MessageHistory, steps: readonly StoryStep[]): ClusterMessage[] {
  const [from, to] = [steps.at(0)?.at ?? 0, steps.at(-1)?.at ?? Infinity]
  const during = sentWithin(history, { from, to })
  const before = sentWithin(history, { from: 0, to }).slice(-USUAL_MESSAGES / 2)
  const candidates = [during, before].find((messages) => messages.length > 0) ?? history.messages
  const pair = candidates.slice(0, 1).flatMap((first) => [first.from, first.to])
  return candidates.filter((each) => pair.includes(each.from) && pair.includes(each.to)).slice(0, USUAL_MESSAGES)
}

function barOf(history: MessageHistory, step: StoryStep): LifelineBar | undefined {
  const { timed } = step.alike[0]
  return timed && timerBar(history, timed.timer, timed.period, [...endingOf(step), ...countsOf(step)])
}

/** Returns the words at the end of a step's bar. The bar has the timer's limit, so they only say what happens. */
function endingOf({ alike: [milestone], text }: StoryStep): Phrase[] {
  const { timed, role, effect, expiryText } = milestone
  const [title] = timed ? usualEndingOf(timed.timer, timed.period) : []
  if (!title) return [{ text, color: role === 'miss' ? 'good' : 'ink' }]
  if (role === 'miss') return [title]
  if (expiryText) return [title, { text: expiryText, color: 'ink' }]
  const result = effect ?? (timed?.timer.owner === 'kernel' ? undefined : timed?.period.outcome)
  return result ? [title, { text: `${capitalize(result)}.`, color: 'ink' }] : [title]
}

/** Returns the lines that count what a step stands for besides itself. */
function countsOf({ repeats, omitted }: StoryStep): Phrase[] {
  const lines: string[] = []
  if (repeats) lines.push(`(${repeats})`)
  if (omitted > 0) lines.push(`(after ${formatCount(omitted, 'other step')})`)
  return lines.map((text) => ({ text, color: 'ink2' }))
}

const NOTE_COLORS: { readonly [tone in StoryStep['tone']]: Phrase['color'] } = {
  failed: 'fail',
  kernel: 'warn',
  setting: 'act',
  leader: 'leads-line',
  working: 'good',
  plain: 'ink',
}

function noteOf(history: MessageHistory, step: StoryStep): DiagramNote {
  const { at, row, text, tone } = step
  const phrases = [{ text, color: NOTE_COLORS[tone], isBold: tone !== 'plain' }, ...countsOf(step)]
  return { node: participantAt(history, row), at, row, phrases }
}
