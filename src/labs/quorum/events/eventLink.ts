// Describes one event as a link in a chain of causes.

import type { CauseLink } from '../../../analysis/results/result.ts'
import { formatMillis } from '../../../base/core/text/duration.ts'
import { lowerFirst } from '../../../base/core/text/grammar.ts'
import { joinRichText, linkedNumber, type RichText } from '../../../base/core/text/richText.ts'
import { FAULT, NONE } from '../../../base/core/trace/eventKinds.ts'
import {
  armedByOf,
  type EventIndex,
  fieldOf,
  kindOf,
  ruleOf,
  type Trace,
  timeOf,
} from '../../../base/core/trace/trace.ts'
import * as kind from '../../../simulation/quorum/trace/events.ts'
import { textOf } from '../trace/ruleTexts.ts'
import { eventText } from './sentences.ts'

const timers = new Set([kind.FETCH_TIMER, kind.ELECTION_TIMER, kind.BACKOFF, kind.QUORUM_TIMER])

/** Links to the event that started the timer, if a timer expired. */
export function describeTimerStart(trace: Trace, event: EventIndex): RichText {
  const timer = armedByOf(trace, event)
  if (timer < 0 || !timers.has(kindOf(trace, timer))) return []
  return ['The timer started at ', linkedNumber(formatMillis(timeOf(trace, timer)), timer), '.']
}

export function eventLink(trace: Trace, event: EventIndex): CauseLink {
  const rule = ruleOf(trace, event)
  const [brief, ...rest] = eventText(trace, event)
  return {
    event,
    at: timeOf(trace, event),
    ...(isInjected(trace, event) ? { label: 'Fault', description: [lowerFirst(brief)] } : { description: [brief] }),
    details: joinSentences([...rest.map((text) => (text ? [text] : [])), describeTimerStart(trace, event)]),
    source: textOf(rule).source || 'the scenario',
    owner: rule.owner,
    link: 'happened',
  }
}

const isInjected = (trace: Trace, event: EventIndex): boolean =>
  kindOf(trace, event) === FAULT || (kindOf(trace, event) === kind.HAPPENED && fieldOf(trace, event, 'fault') !== NONE)

export const joinSentences = (sentences: readonly RichText[]): RichText =>
  joinRichText(
    sentences.filter((parts) => parts.length > 0),
    ' ',
  )
