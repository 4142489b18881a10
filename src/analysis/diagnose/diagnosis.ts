// What a log says: for each message its timer, its causes in the order of the evidence, and their runs.

import { formatPreciseDuration } from '../../base/core/text/duration.ts'
import { formatCount } from '../../base/core/text/grammar.ts'
import { formatNumber } from '../../base/core/text/number.ts'
import { code, joinRichText, type RichTextParts } from '../../base/core/text/richText.ts'
import { type CauseId, causes, type UsualCause } from './causes.ts'
import { weigh } from './evidence.ts'
import type { Log, Occurrence } from './readLog.ts'
import { type Attempt, type CauseRunner, reproduce } from './reproduce.ts'
import type { Values } from './types.ts'
import { exactly } from './values.ts'

export type ListedCause = {
  readonly id: CauseId
  readonly text: string
  readonly confirm: RichTextParts
  /** Whether a longer timeout helps, as a sentence. Absent if no timer expired. */
  readonly longer?: string
  /** Absent until the runs are made. */
  readonly attempt?: Attempt
}

export type Match = Occurrence & {
  /** Which timer expired, and its value. */
  readonly timer: RichTextParts
  readonly causes: readonly ListedCause[]
}

export type Diagnosis = {
  readonly kafka: string | undefined
  readonly headline: string
  /** The evidence, and what was taken from the log. */
  readonly summary: string
  readonly matches: readonly Match[]
  readonly unknown: Log['unknown']
}

/** With more, the delivery timeout ends a record first. */
const MANY_RETRIES = 10_000

const NO_MATCH = 'No known message of Kafka’s Java clients or servers was found'

/** The diagnosis without its runs. */
export function diagnosisOf({ kafka, occurrences, unknown, retriesLeft }: Log): Diagnosis {
  // Sender.completeBatch logs what is left after the retry that it starts.
  const retries = retriesLeft && retriesLeft.most < MANY_RETRIES ? retriesLeft.most + 1 : undefined
  const { scoreOf, evidenceFor } = weigh(occurrences)
  const ordered = occurrences.toSorted((a, b) => Number(a.message.isMinor ?? 0) - Number(b.message.isMinor ?? 0))
  const matches = ordered.map((occurrence): Match => {
    const { message } = occurrence
    const values = withKnownValues(occurrence, occurrences)
    const ranked = message.causes.toSorted((a, b) => scoreOf(b) - scoreOf(a))
    const listed = ranked.map((id) => listedCause(id, message.settings.length > 0))
    const implied = retries !== undefined && occurrence.process === 'producer' ? { retries: String(retries) } : {}
    const settings = { ...implied, ...occurrence.settings }
    return { ...occurrence, settings, values, timer: describeTimer(message.settings, values), causes: listed }
  })
  if (matches.length === 0) return { kafka, headline: NO_MATCH, summary: describeUnknown(unknown), matches, unknown }

  const [best] = matches.flatMap((match) => match.causes).toSorted((a, b) => scoreOf(b.id) - scoreOf(a.id))
  const hasSettings = occurrences.some(({ settings }) => Object.keys(settings).length > 0)
  const release = kafka ? `Kafka ${kafka}` : 'a release that has the message'
  const used = `The runs use ${release}, ${hasSettings ? 'and the settings in the log' : 'the numbers in the text, and otherwise the defaults'}.`
  const limit =
    retries !== undefined && `The producer has a limit of at least ${formatCount(retries, 'retry', 'retries')}`
  const ofRetries = limit && `${limit}${retriesLeft?.fewest === 0 ? ', and a batch used its last one' : ''}.`
  const summary = [evidenceFor(best.id), ofRetries, 'A log alone proves no cause.', used, describeUnknown(unknown)]
  return { kafka, headline: headlineFor(best.id), summary: summary.filter(Boolean).join(' '), matches, unknown }
}

const headlineFor = (id: CauseId): string =>
  `Check first: ${causes[id].text.replace(/^[A-Z](?!ooKeeper)/, (letter) => letter.toLowerCase())}`

function describeUnknown({ count, lines }: Log['unknown']): string {
  if (count === 0) return ''
  const where = `${lines.length > 1 ? 'lines' : 'line'} ${lines.join(', ')}${count > lines.length ? ', …' : ''}`
  return `${formatCount(count, 'timeout is', 'timeouts are')} not known, and may come from other software (${where}).`
}

/** Tries to reproduce each cause of each message. */
export async function withRuns(diagnosis: Diagnosis, run: CauseRunner): Promise<Diagnosis> {
  const matches: Match[] = []
  for (const match of diagnosis.matches) {
    const implied = Object.entries(match.values).map(([key, { likely }]) => [key, likely])
    const known = { kafka: diagnosis.kafka, config: { ...match.settings, ...Object.fromEntries(implied) } }
    const hasValue = match.message.settings.some((key) => key in match.values)
    const withoutFault = hasValue && (await reproduce(match, causes['too-short'], known, run))
    const listed: ListedCause[] =
      typeof withoutFault === 'object' ? [{ ...listedCause('too-short', true), attempt: withoutFault }] : []
    for (const cause of match.causes)
      listed.push({ ...cause, attempt: await reproduce(match, causes[cause.id], known, run) })
    matches.push({ ...match, causes: listed })
  }
  if (!matches.some(({ causes: [first] }) => first.id === 'too-short')) return { ...diagnosis, matches }
  const summary = `A run without any fault has the same error. ${describeUnknown(diagnosis.unknown)}`.trim()
  return { ...diagnosis, headline: headlineFor('too-short'), summary, matches }
}

function listedCause(id: CauseId, hasTimer: boolean): ListedCause {
  const { text, confirm, isOfSetup, longer = 'A longer timeout does not help.' }: UsualCause = causes[id]
  const parts = confirm.split('`').map((part, n) => (n % 2 === 1 ? code(part) : part))
  const typical = isOfSetup ? [' This is typical if it has never worked, or after a change.'] : []
  return { id, text, confirm: [...parts, ...typical], ...(hasTimer && { longer }) }
}

/** A logged setting, or the exact value in another message, replaces an estimate that it does not contradict. */
function withKnownValues({ message, process, values, settings }: Occurrence, all: readonly Occurrence[]): Values {
  const known = message.settings.flatMap((key) => {
    const stated = all.flatMap((other) => (other.process === process ? (other.values[key] ?? []) : []))
    const [only, another] = new Set(stated.flatMap(({ min, max }) => (min === max ? min : [])))
    const [value, implied] = [Number(settings[key] ?? (another === undefined ? only : undefined)), values[key]]
    const fits = implied ? implied.min < implied.max && value <= implied.max : Number.isFinite(value)
    return fits ? [[key, exactly(value)]] : []
  })
  return { ...values, ...Object.fromEntries(known) }
}

function describeTimer(settings: readonly string[], values: Values): RichTextParts {
  if (settings.length === 0) return ['No timer has expired, so a longer timeout does not prevent this message.']
  const [first, ...others] = settings.map((key): RichTextParts => {
    const value = values[key]
    if (!value) return [code(key)]
    const { min, max, likely } = value
    const range = min === max ? '' : `, or between ${formatNumber(min)} and ${formatNumber(max)} ms`
    return [code(key), ` (${min === max ? '' : 'most likely '}${formatPreciseDuration(likely)}${range})`]
  })
  const unknown = settings.some((key) => key in values) ? [] : [' The text does not have its value.']
  const notes = settings.flatMap((key) => (values[key]?.note ? ` ${values[key].note}` : []))
  return ['The timer is ', ...joinRichText([first, ...others], ', or else '), '.', ...notes, ...unknown]
}

/** `3 times, from 12:00:01 to 12:00:09, first in line 7`. */
export function describeCount({ count, first, last, line }: Occurrence): string {
  const times = first && (first === last ? `at ${first}` : `from ${first} to ${last}`)
  const parts = [count > 1 ? formatCount(count, 'time') : 'Once', times, `${count > 1 ? 'first in ' : ''}line ${line}`]
  return parts.filter(Boolean).join(', ')
}

/** What a run has shown, or why there is none. */
export function describeAttempt(attempt: Attempt): string {
  if (attempt === 'not simulated') return 'Not simulated.'
  if (attempt === 'differs') return 'Simulated with these settings, this cause does not give this message.'
  return `Simulated, at ${formatPreciseDuration(attempt.at)}: ${attempt.sentence}`
}
