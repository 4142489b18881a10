// Shortens the chain of causes of an event to three lines: the fault, the timer that expired, and the effect.
//
// A chain starts with the event itself, and each further link is the cause of the one before. It can end with one
// consequence of the event. The whole chain of a duplicate record has 8 links. Its main causes are "Broker 1 pauses", "A
// request to broker 1 times out" and "Broker 1 writes batch 1 for the 2nd time". Often the event is the timeout itself.
// Its effect is then the result that it explains, such as "The client waits 262 s for metadata".

import type { Reading } from '../../../base/core/measure.ts'
import { capitalize } from '../../../base/core/text/grammar.ts'
import { toPlainText } from '../../../base/core/text/richText.ts'
import { isTimeoutKey } from '../../../base/core/timers.ts'
import { FAULT, RUN } from '../../../base/core/trace/eventKinds.ts'
import { type EventIndex, fieldOf, hasKind, ruleOf, type Trace, timeOf } from '../../../base/core/trace/trace.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { worldOf } from '../../../base/scenario/variantWorld.ts'
import { stateReading } from '../headline/readingWords.ts'
import { formatMeasureAmount, isBad } from '../measures.ts'
import { isIdleIn } from '../notes/untested.ts'
import { listFaultBars } from '../picture/faultLane.ts'
import type { CauseLink, EventRef } from '../result.ts'
import { type Run, waitsIn } from '../run.ts'
import { partsOf } from '../waits/wait.ts'

type MainCause = {
  readonly role: 'fault' | 'timer' | 'effect' | 'cause'
  /** One sentence. */
  readonly text: string
  /** The event of the line. Undefined for a result, which is no single event. */
  readonly event: EventIndex | undefined
  readonly tone: 'failed' | 'kernel' | 'setting' | 'plain'
}

/** The event to explain. */
type Selection = {
  readonly run: Run
  readonly variant: number
  readonly trace: Trace
  readonly event: EventIndex
  /** The result that the event explains, if any. */
  readonly result: { readonly measureId: string; readonly reading: Reading } | undefined
}

const MAX_LINES = 3

/** The ids of the rules of a schedule's steps that are no fault. */
const ORDINARY_STEPS = ['step', 'append', 'fetch']

/** An event in this last share of a wait is its end. */
const LAST_SHARE_OF_WAIT = 0.05

/** Matches the space between two sentences, as in `The request times out. It is sent again.` */
const SENTENCE_BREAK = /(?<=\.) (?=[A-Z])/

/** Returns the lines for an event, the oldest first. `measureId` names the result that the event explains, if any. */
export function mainCausesOf(run: Run, { variant, event }: EventRef, measureId?: string): MainCause[] {
  const result = findResult(run, variant, measureId)
  const selection = { run, variant, trace: run.traces[variant], event, result }
  // `chain[0]` is the event itself. So `causes` includes the event, and anything after it is the consequence.
  const chain = readChain(selection, event).filter(isDirectCause)
  const causes = chain.filter((link) => link.event <= event)
  const consequence = chain.find((link) => link.event > event)

  // The lines are added in order of importance, until there is no room left.
  const lines: MainCause[] = []
  function addLine(role: MainCause['role'], link: CauseLink | undefined): void {
    if (!link || lines.length === MAX_LINES || lines.some((line) => line.event === link.event)) return
    lines.push(writeLine(selection, role, link))
  }
  addLine('fault', findFault(selection, causes) ?? findUnlinkedFault(selection))
  const timeout = findTimeout(selection, causes) ?? findTimeoutAfterFault(selection)
  addLine('timer', timeout)
  addLine('effect', chain[0])
  const resultLine = lines.length < MAX_LINES ? writeResultLine(selection) : undefined
  if (!resultLine) addLine('effect', consequence)
  else lines.push(resultLine)
  // The start of the run explains nothing.
  for (const link of causes) if (!hasKind(selection.trace, link.event, RUN)) addLine('cause', link)

  // The lines are sorted by their events, but the result has none. It comes last, unless the event only ends the wait. Then
  // it goes just before the event: "Writes stop for 6 s. Partition 0 can acknowledge writes."
  const justBeforeEvent = event - 0.5
  const resultPlace = !timeout && isEndOfWait(selection, chain[0]) ? justBeforeEvent : Number.MAX_SAFE_INTEGER
  return lines.sort((a, b) => (a.event ?? resultPlace) - (b.event ?? resultPlace))
}

function findResult(run: Run, variant: number, measureId: string | undefined): Selection['result'] {
  if (measureId === undefined) return undefined
  const reading = run.readings[variant][measureId]
  return reading && { measureId, reading }
}

const readChain = ({ run, variant, trace }: Selection, event: EventIndex): readonly CauseLink[] =>
  run.model.events.causes(trace, event, run.scenario, variant)

/**
 * Returns whether a link is a real cause. The others are the event that armed a timer, or the poll that noticed its expiry.
 */
const isDirectCause = ({ link }: CauseLink): boolean => link === 'happened'

/** Returns the fault at the origin of a chain. */
function findFault({ run, trace }: Selection, chain: readonly CauseLink[]): CauseLink | undefined {
  const hasSchedule = labOf(run.scenario).steps !== undefined
  if (!hasSchedule) return chain.findLast((link) => hasKind(trace, link.event, FAULT))
  // A lab with a schedule has no faults. There, the latest step that happens to a broker serves as one, such as a crash. A
  // step before that of the event is preferred.
  const faultSteps = chain.filter(
    (link) => link.owner === 'world' && !ORDINARY_STEPS.includes(ruleOf(trace, link.event).id),
  )
  return faultSteps.find((link) => link.at < chain[0].at) ?? faultSteps.at(-1)
}

/**
 * Returns the last fault before the event that has an effect. A result can be a wait for something that never comes, so
 * that no event links it to its fault.
 */
function findUnlinkedFault(selection: Selection): CauseLink | undefined {
  const { run, variant, trace } = selection
  if (!selection.result) return undefined
  for (let event = selection.event; event >= 0; event--) {
    if (!hasKind(trace, event, FAULT)) continue
    if (!isIdleIn(run, variant, fieldOf(trace, event, 'fault'))) return readChain(selection, event)[0]
  }
  return undefined
}

/** Returns the latest timeout in a chain. In a lab without time, it can also be the latest event that a setting decides. */
function findTimeout({ run, variant, trace }: Selection, chain: readonly CauseLink[]): CauseLink | undefined {
  const timers = run.model.timers?.(run.scenario, variant) ?? []
  const isTimeout = (link: CauseLink): boolean =>
    link.owner === 'kernel' || isTimeoutKey(timers, ruleOf(trace, link.event).setting)
  const timeout = chain.filter(isDirectCause).find(isTimeout)
  if (timeout) return timeout
  const hasSchedule = labOf(run.scenario).steps !== undefined
  return hasSchedule ? chain.find((link) => link.owner === 'setting') : undefined
}

/** If the event is the fault itself, returns the timeout that comes between it and the result. */
function findTimeoutAfterFault(selection: Selection): CauseLink | undefined {
  const { trace, event, result } = selection
  if (!result || !hasKind(trace, event, FAULT)) return undefined
  const resultEvent = result.reading.event
  if (resultEvent <= event) return undefined
  const causesOfResult = readChain(selection, resultEvent).filter((link) => link.event <= resultEvent)
  return findTimeout(selection, causesOfResult)
}

function writeLine(selection: Selection, role: MainCause['role'], link: CauseLink): MainCause {
  const { event, owner } = link
  if (role === 'fault') {
    const text = describeFaultStart(selection.run, selection.variant, event) ?? describeLinkBriefly(link)
    return { role, text, event, tone: 'failed' }
  }
  const text = describeLinkBriefly(link)
  if (role === 'effect' && isHarmOfResult(selection, event)) return { role, text, event, tone: 'failed' }
  const hasTimerColor = owner === 'kernel' || owner === 'setting'
  return { role, text, event, tone: hasTimerColor ? owner : 'plain' }
}

/** Returns whether an event is the harm that the result is about: a counted event, or the error that ends a wait. */
function isHarmOfResult({ run, result }: Selection, event: EventIndex): boolean {
  if (!result || event !== result.reading.event || !isBad(result.reading)) return false
  // The event of a wait that succeeds is its end, which is no harm.
  return result.reading.fails || labOf(run.scenario).measures[result.measureId].unit === 'count'
}

/** Returns the result as the effect of the event. Undefined if the event says the same, as the loss of a record does. */
function writeResultLine({ run, variant, event, result }: Selection): MainCause | undefined {
  if (!result) return undefined
  const { measureId, reading } = result
  const hasSchedule = labOf(run.scenario).steps !== undefined
  if (reading.event === event && (reading.fails || hasSchedule)) return undefined
  const clause = stateReading(run.scenario, reading, formatMeasureAmount(run, measureId, variant))
  return { role: 'effect', text: `${capitalize(clause)}.`, event: undefined, tone: isBad(reading) ? 'failed' : 'plain' }
}

/** Returns whether the result is a wait that ends at about the time of a link. */
function isEndOfWait({ run, variant, result }: Selection, link: CauseLink): boolean {
  // `atLeast` means that the wait does not end within the run.
  if (!result || result.reading.atLeast) return false
  const lastPart = partsOf(waitsIn(run, variant), result.measureId).at(-1)
  return lastPart !== undefined && lastPart.to - link.at < LAST_SHARE_OF_WAIT * result.reading.value
}

/**
 * Returns the start of a fault in the words of its bar in the timeline, which has no times and joins equal faults. The
 * failure of a zone, for example, has an event for each of its brokers and consumers. Returns undefined for any other
 * event, and if the event's own sentence says more, as for a later step of a rolling restart.
 */
export function describeFaultStart(run: Run, variant: number, event: EventIndex): string | undefined {
  const trace = run.traces[variant]
  if (!hasKind(trace, event, FAULT)) return undefined
  const { faults } = worldOf(run.scenario, variant)
  const faultIndex = fieldOf(trace, event, 'fault')
  const isStartOfFault = faults[faultIndex]?.at === timeOf(trace, event)
  if (!isStartOfFault || faults[faultIndex].kind === 'lose message') return undefined

  const bars = listFaultBars(run.scenario, run.until, (index) => faults[index].on)
  const barOfFault = bars.find((bar) => bar.faults.includes(faultIndex))
  return barOfFault && `${barOfFault.label}.`
}

/** Returns the first sentence of a link. It omits a label such as `Fault`, because the place of the line says the same. */
export function describeLinkBriefly({ description }: CauseLink): string {
  const [firstSentence] = capitalize(toPlainText(description)).split(SENTENCE_BREAK)
  return firstSentence
}
