// The headline about one or two variants, and the event that explains it.

import type { Trace } from '../../../core/trace/trace.ts'
import type { Compared, ComparedVariant, Headline } from '../../../results/result.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import { lastRowOfKind, lastRowOfRule } from '../results/history.ts'
import { stepAt, successWord } from '../results/recordOutcomes.ts'
import * as kind from '../trace/events.ts'
import { type ComparedRun, comparedRun } from './factors.ts'
import { countOf, failuresOf, headlineTopic, type Measure } from './measures.ts'
import { reasonFor } from './reason.ts'

type Parts = Headline['sentence']

export function partitionHeadline(
  scenario: Scenario,
  traces: readonly Trace[],
  first: ComparedVariant,
  second?: ComparedVariant,
): Headline {
  const variants = second ? [first, second] : [first]
  const runs = variants.map((variant) => comparedRun(scenario, variant, traces[variant.index]))
  const stopped = runs.find(({ trace }) => trace.ended !== 'until')
  if (stopped)
    return {
      sentence: [`${stopped.name} `, { text: 'stops at the event limit', tone: 'plain' }],
      reason: ['The result is incomplete. Shorten the schedule.'],
    }
  const { measure, differs, subject } = headlineTopic(runs.map(({ trace }) => trace))
  const [own, other] = [runs[subject], differs ? runs[1 - subject] : undefined]
  return {
    sentence: other ? contrast(measure, own, other) : sameResult(measure, runs),
    reason: reasonFor(measure, own, other),
  }
}

function resultOf(measure: Measure, trace: Trace): Parts[number] {
  const [verb, object] = measure.predicate(countOf(measure, trace), trace)
  return { text: `${verb}s ${object}`, tone: measure.id === 'acked' ? 'plain' : 'bad' }
}

/** `own` has the higher count. */
function contrast(measure: Measure, own: ComparedRun, other: ComparedRun): Parts {
  const start = [`${own.name} `, resultOf(measure, own.trace), `, ${other.name} `]
  if (countOf(measure, other.trace) > 0) return [...start, resultOf(measure, other.trace)]
  // Avoiding one failure often causes another, such as blocked writes in place of a loss.
  const [cost] = failuresOf(other.trace)
  if (cost && countOf(cost, own.trace) === 0) return [...start, resultOf(cost, other.trace)]
  // "does not" would hide a more important failure that both have.
  if (cost && cost === failuresOf(own.trace)[0])
    return ['Both variants ', sharedResult(cost, own, other), `, and ${own.name} also `, resultOf(measure, own.trace)]
  return [...start, { text: 'does not', tone: measure.id === 'acked' ? 'plain' : 'good' }]
}

/** An acknowledged record was also sent, so the words for acks=0 are true for both runs. */
const traceForWords = (a: ComparedRun, b: ComparedRun): Trace => (successWord(b.trace) === 'sent' ? b : a).trace

function sharedResult(measure: Measure, a: ComparedRun, b: ComparedRun): Parts[number] {
  return {
    text: measure.predicate(countOf(measure, a.trace), traceForWords(a, b)).join(' '),
    tone: measure.id === 'acked' ? 'plain' : 'bad',
  }
}

function sameResult(measure: Measure, [a, b = a]: readonly ComparedRun[]): Parts {
  const subject = a === b ? `${a.name} ` : `${a.name} and ${b.name} both `
  if (measure.id === 'acked' && countOf(measure, a.trace) > 0)
    return [
      subject,
      { text: `${a === b ? 'keeps' : 'keep'} all ${successWord(traceForWords(a, b))} records`, tone: 'good' },
    ]
  return [subject, a === b ? resultOf(measure, a.trace) : sharedResult(measure, a, b)]
}

/** The event that the headline is about. Undefined if nothing notable happens. */
export function headlineEvent(
  traces: readonly Trace[],
  [first, second = first]: Compared,
): { readonly variant: number; readonly row: number } | undefined {
  const variants = [first, second]
  const pair = variants.map((variant) => traces[variant])
  const { measure, differs, subject } = headlineTopic(pair)
  const eligible = measure.id === 'blocked' && differs ? lastRowOfRule(pair[1 - subject], 'elected-eligible') : -1
  // An election from the ELR says more than the blocked writes that it avoids.
  if (eligible >= 0) return { variant: variants[1 - subject], row: eligible }
  const [trace, variant] = [pair[subject], variants[subject]]
  // Without a failure, show the event that put the records at risk.
  const risks =
    measure.id === 'acked' && !differs ? [kind.STAYS_OUT, kind.ELECTED].map((what) => lastRowOfKind(trace, what)) : []
  const otherSteps = measure.rows(pair[1 - subject]).map((row) => stepAt(pair[1 - subject], row))
  const rows = measure.rows(trace)
  const row =
    risks.find((each) => each >= 0) ?? rows.find((each) => !otherSteps.includes(stepAt(trace, each))) ?? rows.at(0)
  return row === undefined ? undefined : { variant, row }
}
