// Shortens the chain of causes of an event to 3 lines: the fault, the timer that expired, and the effect.
//
// The whole chain of a duplicate record has 8 links. Its main causes are "Broker 1 pauses", "A request to broker 1
// times out" and "Broker 1 writes batch 1 for the 2nd time". Often the event is the timeout itself. Its effect is then
// the result that it explains, such as "The client waits 262 s for metadata".

import { capitalize } from '../../../base/core/text/grammar.ts'
import { toPlainText } from '../../../base/core/text/richText.ts'
import { isTimeoutKey } from '../../../base/core/timers.ts'
import { FAULT, RUN } from '../../../base/core/trace/eventKinds.ts'
import { fieldOf, hasKind, ruleOf, type Trace, timeOfRow } from '../../../base/core/trace/trace.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { worldOf } from '../../../base/scenario/variantWorld.ts'
import { stateReading } from '../headline/readingWords.ts'
import { amountOf, isBad } from '../measures.ts'
import { isIdleIn } from '../notes/untested.ts'
import { faultEntries } from '../picture/faultLane.ts'
import type { CauseLink, EventRef } from '../result.ts'
import { type Run, waitsIn } from '../run.ts'
import { partsOf } from '../waits/wait.ts'

type MainCause = {
  readonly role: 'fault' | 'timer' | 'effect' | 'cause'
  /** One sentence. */
  readonly text: string
  /** Undefined for a result, which is no single event. */
  readonly row: number | undefined
  readonly tone: 'failed' | 'kernel' | 'setting' | 'plain'
}

const MAX_LINES = 3

/** The rules of a schedule's steps that are no fault. */
const ORDINARY_STEPS = ['step', 'append', 'fetch']

/** An event in this last share of a wait is its end. */
const LAST_SHARE = 0.05

/** The oldest first. `measure` is the id of the result that the event explains, if any. */
export function mainCausesOf(run: Run, { variant, row }: EventRef, measure?: string): MainCause[] {
  const { model, scenario } = run
  const trace = run.traces[variant]
  const linksOf = (of: number): readonly CauseLink[] => model.events.causes(trace, of, scenario, variant)
  const chain = linksOf(row).filter(({ link }) => link === 'happened')
  const earlier = chain.filter((link) => link.row <= row)
  const reading = measure === undefined ? undefined : run.readings[variant][measure]
  // The event of a wait that succeeds is its end, which is no harm.
  const isHarmful = isBad(reading) && (reading?.fails || labOf(scenario).measures[measure ?? ''].unit === 'count')
  const lines = new Map<number | undefined, MainCause>()
  const add = (role: MainCause['role'], link: CauseLink | undefined): void => {
    if (!link || lines.has(link.row) || lines.size === MAX_LINES) return
    const isHarm = role === 'fault' || (role === 'effect' && link.row === reading?.row && isHarmful)
    const tone = isHarm ? 'failed' : link.owner === 'kernel' || link.owner === 'setting' ? link.owner : 'plain'
    const whole = role === 'fault' ? faultSentenceOf(run, variant, link.row) : undefined
    lines.set(link.row, { role, text: whole ?? briefOf(link), row: link.row, tone })
  }

  // A result can be a wait for something that never comes, so no event links it to the fault.
  const unlinked = reading ? lastFaultBefore(run, variant, row) : undefined
  add('fault', faultIn(run, trace, earlier) ?? (unlinked === undefined ? undefined : linksOf(unlinked)[0]))
  // If the event is the fault itself, the timer comes between it and the result.
  const end = reading && hasKind(trace, row, FAULT) ? reading.row : -1
  const ofResult = end > row ? linksOf(end).filter((link) => link.row <= end) : []
  const timer = timerIn(run, trace, earlier) ?? timerIn(run, trace, ofResult)
  add('timer', timer)
  add('effect', chain[0])
  const result = measure !== undefined && lines.size < MAX_LINES && resultOf(run, variant, measure, row)
  if (result) lines.set(undefined, result)
  else
    add(
      'effect',
      chain.find((link) => link.row > row),
    )
  for (const link of earlier.filter((each) => !hasKind(trace, each.row, RUN))) add('cause', link)

  // An event that only ends a wait follows it: "Writes stop for 6 s. Partition 0 can acknowledge writes."
  const wait = measure === undefined || timer ? undefined : partsOf(waitsIn(run, variant), measure).at(-1)
  const endsWait = wait && reading && !reading.atLeast && wait.to - chain[0].at < LAST_SHARE * reading.value
  const placeOf = (line: MainCause): number => line.row ?? (endsWait ? row - 0.5 : Number.MAX_SAFE_INTEGER)
  return [...lines.values()].sort((a, b) => placeOf(a) - placeOf(b))
}

/** A lab with a schedule has no faults. There it is the last thing that happened to a broker, if possible in an earlier step. */
function faultIn({ scenario }: Run, trace: Trace, chain: readonly CauseLink[]): CauseLink | undefined {
  if (!labOf(scenario).steps) return chain.findLast(({ row }) => hasKind(trace, row, FAULT))
  const faults = chain.filter(({ owner, row }) => owner === 'world' && !ORDINARY_STEPS.includes(ruleOf(trace, row).id))
  return faults.find(({ at }) => at < chain[0].at) ?? faults.at(-1)
}

/**
 * The start of a fault in the words of its bar, which has no times and joins equal faults. The failure of a zone, for
 * example, has an event for each of its brokers and consumers. Undefined if the event's own sentence says more, as for
 * a later step of a rolling restart.
 */
export function faultSentenceOf({ scenario, traces, until }: Run, variant: number, row: number): string | undefined {
  const trace = traces[variant]
  if (!hasKind(trace, row, FAULT)) return undefined
  const { faults } = worldOf(scenario, variant)
  const index = fieldOf(trace, row, 'fault')
  if (faults[index]?.at !== timeOfRow(trace, row) || faults[index].kind === 'lose message') return undefined
  const entry = faultEntries(scenario, until, (each) => faults[each].on).find((each) => each.faults.includes(index))
  return entry && `${entry.label}.`
}

/** The row of the last fault before an event, unless the run shows that it has no effect. */
function lastFaultBefore(run: Run, variant: number, event: number): number | undefined {
  const trace = run.traces[variant]
  for (let row = event; row >= 0; row--)
    if (hasKind(trace, row, FAULT) && !isIdleIn(run, variant, fieldOf(trace, row, 'fault'))) return row
  return undefined
}

/** The latest timeout. In a lab without time, it can also be the latest event that a setting decides. */
const timerIn = ({ scenario, model, traces }: Run, trace: Trace, chain: readonly CauseLink[]): CauseLink | undefined =>
  chain.find(
    ({ owner, row, link }) =>
      link === 'happened' &&
      (owner === 'kernel' ||
        isTimeoutKey(model.timers?.(scenario, traces.indexOf(trace)) ?? [], ruleOf(trace, row).setting)),
  ) ?? chain.find(({ owner }) => owner === 'setting' && labOf(scenario).steps)

/** A result as the effect of an event. Undefined if the event says the same, as the loss of a record does. */
function resultOf(run: Run, variant: number, measure: string, event: number): MainCause | undefined {
  const reading = run.readings[variant][measure]
  if (!reading || (reading.row === event && (reading.fails || labOf(run.scenario).steps))) return undefined
  return {
    role: 'effect',
    text: `${capitalize(stateReading(run.scenario, reading, amountOf(run, measure, variant)))}.`,
    row: undefined,
    tone: isBad(reading) ? 'failed' : 'plain',
  }
}

/** The first sentence, without its label, because the place of its line says the same. */
export const briefOf = ({ description }: CauseLink): string =>
  capitalize(toPlainText(description)).split(/(?<=\.) (?=[A-Z])/)[0]
