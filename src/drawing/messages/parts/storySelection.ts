// A run can have thousands of messages. This file selects the few that a sequence diagram needs to tell the "story" of a
// result, which is the list of steps in the Why panel: for example, a leader freezes, a fetch timeout expires, and
// another node is elected. Times are in ms.
//
// A step about a timer becomes a bar beside its node, with the request that the timer waits for. Any other step becomes a
// note, with the few messages that lead to it. For example, a new leader has the votes that elect it.
//
// A "hold" is the time for which a leader keeps a Fetch request waiting. It is drawn as a bar too.

import { isReply } from '../../../analysis/results/sequence.ts'
import type { TimedPeriod } from '../../../analysis/results/story/milestones.ts'
import type { Story, StoryStep } from '../../../analysis/results/story/story.ts'
import { capitalize, formatCount } from '../../../base/core/text/grammar.ts'
import type { ClusterMessage } from '../../cluster/cluster.ts'
import { type MessageHistory, participantAt } from '../history.ts'
import { holdBar, timerBar, usualEndingOf } from './bars.ts'
import {
  findAnsweredRequest,
  findFetchHold,
  findHandshakeBefore,
  findMessagesOfPeriod,
  messagesBehind,
  sentWithin,
} from './exchanges.ts'
import { findIntervalParts } from './intervals.ts'
import type { DiagramNote, DiagramParts, LifelineBar, Phrase } from './parts.ts'

/** An election has two rounds, each with a request and a response. Any other step has only the last message that leads to it. */
const ELECTION_MESSAGES = 4
/** Up to this many lost messages are drawn even if no step needs them, because the user may have just lost one. */
const MAX_OTHER_LOSSES = 2
/** A story that needs no message gets this many, which show what the nodes usually exchange. */
const USUAL_MESSAGES = 4

/** Returns the messages, bars and notes that tell a story. */
export function selectStory(history: MessageHistory, { steps, remark }: Story): DiagramParts {
  // At some steps, a node checks its peers at an interval. Such a step has its own bar and messages.
  const intervalsByStep = steps.map((step) => findIntervalParts(history, step))
  const intervalMessages = intervalsByStep.flatMap((parts) => parts?.messages ?? [])
  const messages = selectMessages(history, steps, intervalMessages)

  const barsByStep = steps.map((step, index) => intervalsByStep[index]?.bar ?? createTimerBar(history, step))
  const timerBars = barsByStep.filter((bar) => bar !== undefined)
  const holdBars = createHoldBars(history, messages, timerBars)

  // A step needs a note only if nothing else shows it. The step of a timer or of a hold has its bar, and the step of a lost
  // response has its arrow.
  const lostResponses = messages.filter((message) => message.isLost && isReply(message))
  const toldEvents = [...holdBars.map((bar) => bar.startEvent), ...lostResponses.map((message) => message.event)]
  const untoldSteps = steps.filter((step, index) => !barsByStep[index] && !toldEvents.includes(step.event))
  const notes = untoldSteps.map((step) => createNote(history, step))

  return { messages, bars: [...timerBars, ...holdBars], notes, remark }
}

/** Returns the timer and its period that end with a step, or undefined if the step is not about a timer. */
const timedPeriodOfStep = (step: StoryStep): TimedPeriod | undefined => step.alike[0].timed

/**
 * Returns each message to draw, once: those that the timers wait for, those that cause the other steps, and a few lost
 * ones.
 */
function selectMessages(
  history: MessageHistory,
  steps: readonly StoryStep[],
  intervalMessages: readonly ClusterMessage[],
): ClusterMessage[] {
  const storyEndsAt = steps.at(-1)?.at ?? history.trace.until
  const messages: ClusterMessage[] = []
  for (const step of steps) {
    const timed = timedPeriodOfStep(step)
    if (!timed) continue
    // A replaced leader rejects the requests that it still holds. That explains nothing.
    const electedAt = steps.find(({ role, at }) => role === 'election' && at > step.at)?.at ?? Infinity
    const ofPeriod = findMessagesOfPeriod(history, timed.period, storyEndsAt)
    messages.push(...ofPeriod.filter(({ error, sentAt }) => !error || sentAt < electedAt))
  }
  for (const index of steps.keys()) messages.push(...findMessagesLeadingTo(history, steps, index))
  messages.push(...intervalMessages)

  const lostMessages = sentWithin(history, { from: 0, to: storyEndsAt }).filter((message) => message.isLost)
  if (lostMessages.length <= MAX_OTHER_LOSSES) messages.push(...lostMessages)

  if (messages.length === 0) return findUsualMessages(history, steps)
  return [...new Set([...messages, ...findSuccessfulHandshakes(history, messages)])]
}

const isFaultOrExpiry = ({ role }: StoryStep): boolean => role === 'expiry' || role === 'fault'

/** Returns the messages that lead to a step since the last fault or expiry, each response with its request. */
function findMessagesLeadingTo(history: MessageHistory, steps: readonly StoryStep[], index: number): ClusterMessage[] {
  const step = steps[index]
  const { role, event, at } = step
  const earlierSteps = steps.slice(0, index)
  const isRepeatedElection = role === 'election' && earlierSteps.some((earlier) => earlier.role === 'election')
  // No message causes a fault or an expiry. And the votes of one election are enough to show how it works.
  if (isFaultOrExpiry(step) || isRepeatedElection) return []

  // We follow the causes back to the last fault or expiry. For the step of a timer, whose messages are already selected, and
  // if there is no such earlier step, we look only at the step's own instant. The latest message comes first.
  const trigger = timedPeriodOfStep(step) ? undefined : earlierSteps.findLast(isFaultOrExpiry)
  const allCauses = messagesBehind(history, event, trigger?.at ?? at)
  // ApiVersions only repeats what the handshake shows, which is that the connection works.
  const informativeCauses = allCauses.filter((message) => message.api !== 'ApiVersions' || message.isLost)
  let causes = informativeCauses.slice(0, role === 'election' ? ELECTION_MESSAGES : 1)

  // The trace does not always have the response that ends the wait as a cause. So take one that arrives at that instant.
  if (role === 'end' && causes.length === 0) {
    const response = findResponseAt(history, participantAt(history, event), at)
    if (response) causes = [response]
  }
  // A change of state before the last step is only a stage on the way. Its note says enough, unless the response has failed.
  const isOnTheWay = role === 'change' && index < steps.length - 1
  if (isOnTheWay) causes = causes.filter((message) => !isSuccessfulResponse(message))
  return causes.flatMap((message) => withItsRequest(history, message))
}

const isSuccessfulResponse = (message: ClusterMessage): boolean => isReply(message) && !message.error && !message.isLost

function withItsRequest(history: MessageHistory, message: ClusterMessage): ClusterMessage[] {
  const request = findAnsweredRequest(history, message)
  return request ? [message, request] : [message]
}

/** Returns the last response that a node gets at an instant, if there is one. */
function findResponseAt({ messages }: MessageHistory, node: string, at: number): ClusterMessage | undefined {
  return messages.findLast(
    (message) => message.endsAt === at && message.to === node && isReply(message) && !message.isLost,
  )
}

/** If the messages have an attempt to connect that fails, returns the later ones that succeed. */
function findSuccessfulHandshakes(history: MessageHistory, messages: readonly ClusterMessage[]): ClusterMessage[] {
  // A message of the kind `tcp` is a packet that sets up a connection, such as a SYN.
  const lastFailedAttempt = messages.findLast((message) => message.kind === 'tcp' && message.isLost)
  if (!lastFailedAttempt) return []
  const deliveredRequests = messages.filter((message) => message.kind === 'request' && !message.isLost)
  return deliveredRequests.flatMap((request) => findHandshakeBefore(history, request, lastFailedAttempt.sentAt))
}

/** Returns the first messages between two nodes during the story, or else the last before it, or else the first after it. */
function findUsualMessages(history: MessageHistory, steps: readonly StoryStep[]): ClusterMessage[] {
  const from = steps.at(0)?.at ?? 0
  const to = steps.at(-1)?.at ?? Infinity
  let candidates: readonly ClusterMessage[] = sentWithin(history, { from, to })
  // Half of the usual number is one request and its response.
  if (candidates.length === 0) candidates = sentWithin(history, { from: 0, to }).slice(-USUAL_MESSAGES / 2)
  if (candidates.length === 0) candidates = history.messages
  if (candidates.length === 0) return []

  const twoNodes = [candidates[0].from, candidates[0].to]
  const betweenThem = candidates.filter((message) => twoNodes.includes(message.from) && twoNodes.includes(message.to))
  return betweenThem.slice(0, USUAL_MESSAGES)
}

/** Returns the bars of the requests that their receivers hold. That matters only while a timer of the sender runs. */
function createHoldBars(
  history: MessageHistory,
  messages: readonly ClusterMessage[],
  timerBars: readonly LifelineBar[],
): LifelineBar[] {
  const awaitedMessages = messages.filter(({ from: sender, sentAt }) =>
    timerBars.some((bar) => bar.node === sender && bar.from <= sentAt && sentAt < bar.to),
  )
  const holds = awaitedMessages.map((message) => findFetchHold(history, message)).filter((hold) => hold !== undefined)
  return [...new Set(holds)].map(holdBar)
}

function createTimerBar(history: MessageHistory, step: StoryStep): LifelineBar | undefined {
  const timed = timedPeriodOfStep(step)
  if (!timed) return undefined
  return timerBar(history, timed.timer, timed.period, [...describeEndOfBar(step, timed), ...describeCounts(step)])
}

/** Returns the words at the end of a step's bar. The bar has the timer's limit, so they only say what happens. */
function describeEndOfBar(step: StoryStep, { timer, period }: TimedPeriod): Phrase[] {
  const { role, effect, expiryText } = step.alike[0]
  // The title is a text such as `Fetch timeout expires` or `Reset, with 300 ms left`. A timer that just stops has none.
  const [title] = usualEndingOf(timer, period)
  if (!title) return [{ text: step.text, color: role === 'miss' ? 'good' : 'ink' }]
  if (role === 'miss') return [title]
  // The second line says what the expiry does. It is the step's own sentence for that, or else its `effect`, or else the
  // period's `outcome`, such as `the record fails with TimeoutException`.
  if (expiryText) return [title, { text: expiryText, color: 'ink' }]

  const periodOutcome = timer.owner === 'kernel' ? undefined : period.outcome
  const consequence = effect ?? periodOutcome
  return consequence ? [title, { text: `${capitalize(consequence)}.`, color: 'ink' }] : [title]
}

/**
 * Returns the lines that count what a step stands for besides itself: its `repeats`, such as `(4 times)`, and the faults and
 * expiries before it that the story has `omitted` for lack of room.
 */
function describeCounts({ repeats, omitted }: StoryStep): Phrase[] {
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

function createNote(history: MessageHistory, step: StoryStep): DiagramNote {
  const { at, event, text, tone } = step
  const phrases = [{ text, color: NOTE_COLORS[tone], isBold: tone !== 'plain' }, ...describeCounts(step)]
  return { node: participantAt(history, event), at, event, phrases }
}
