// Describes one event as a link in a chain of causes.

import type { CauseLink } from '../../../analysis/results/result.ts'
import { formatMillis } from '../../../base/core/text/duration.ts'
import { lowerFirst } from '../../../base/core/text/grammar.ts'
import { joinRichText, linkedNumber, type RichText } from '../../../base/core/text/richText.ts'
import { FAULT, NONE } from '../../../base/core/trace/eventKinds.ts'
import { armedByOf, fieldOf, kindOf, ruleOf, type Trace, timeOfRow } from '../../../base/core/trace/trace.ts'
import * as kind from '../../../simulation/quorum/trace/events.ts'
import { textOf } from '../trace/ruleTexts.ts'
import { eventText } from './sentences.ts'

const timers = new Set([kind.FETCH_TIMER, kind.ELECTION_TIMER, kind.BACKOFF, kind.QUORUM_TIMER])

/** Links to the event that started the timer, if a timer expired. */
export function describeTimerStart(trace: Trace, row: number): RichText {
  const timer = armedByOf(trace, row)
  if (timer < 0 || !timers.has(kindOf(trace, timer))) return []
  return ['The timer started at ', linkedNumber(formatMillis(timeOfRow(trace, timer)), timer), '.']
}

export function eventLink(trace: Trace, row: number): CauseLink {
  const rule = ruleOf(trace, row)
  const [brief, ...rest] = eventText(trace, row)
  return {
    row,
    at: timeOfRow(trace, row),
    ...(isInjected(trace, row) ? { label: 'Fault', description: [lowerFirst(brief)] } : { description: [brief] }),
    details: joinSentences([...rest.map((text) => (text ? [text] : [])), describeTimerStart(trace, row)]),
    source: textOf(rule).source || 'the scenario',
    owner: rule.owner,
    link: 'happened',
  }
}

const isInjected = (trace: Trace, row: number): boolean =>
  kindOf(trace, row) === FAULT || (kindOf(trace, row) === kind.HAPPENED && fieldOf(trace, row, 'fault') !== NONE)

export const joinSentences = (sentences: readonly RichText[]): RichText =>
  joinRichText(
    sentences.filter((parts) => parts.length > 0),
    ' ',
  )
