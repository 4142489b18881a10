// What a log says: for each message its timer, its causes in the order of the evidence, and their runs.

import { formatCount } from '../../base/core/text/grammar.ts'
import { code, type RichText } from '../../base/core/text/richText.ts'
import { substitutionNotesOf } from '../../base/kafka/versions.ts'
import { describeLine } from './causeLines.ts'
import { connectionCauses } from './causes/connections.ts'
import type { UsualCause } from './causes/parts.ts'
import { type CauseId, causes } from './causes.ts'
import { describeAmbiguity, describeTimer, describeWriter, lowered } from './describe.ts'
import { BROKER_IDLE } from './events/connections.ts'
import { mayBeProduce, weigh } from './evidence.ts'
import { isSameWriter, type Log, type Occurrence } from './log/log.ts'
import { logEventOf } from './logEvents.ts'
import { clientOf } from './messages.ts'
import { retryGapOf } from './order/timing.ts'
import { type Opening, openingOf } from './proven/opening.ts'
import { remedies } from './remedies.ts'
import { type CauseRunner, type ReproductionAttempt, reproduce } from './reproduce.ts'
import { type LogTimeline, logTimelineOf } from './timeline/timeline.ts'
import type { ImpliedValues, MessageFacts } from './types.ts'
import { elapsed, exactly } from './values.ts'

export type ListedCause = {
  readonly id: CauseId
  readonly text: string
  readonly confirm: RichText
  /** What in the text speaks for it, as a sentence. */
  readonly evidence?: string | undefined
  /** A line of the text states it. */
  readonly isNamed?: boolean
  /** Whether a longer timeout helps, as a sentence. Absent if no timer expired, or if the advice is for another. */
  readonly longer?: string
  /** What helps against it, and then `longer`, in sentences. */
  readonly helps: string
  /** Absent until the runs are made. */
  readonly attempt?: ReproductionAttempt
}

export type Match = Occurrence & {
  /** The client, its version and role, and the request, as far as the text shows them. */
  readonly writer: string
  /** The settings whose timer can have expired, whichever client of those that fit wrote it. */
  readonly timers: readonly string[]
  /** Which timer expired, and its value. */
  readonly timer: RichText
  readonly causes: readonly ListedCause[]
}

export type Diagnosis = Opening & {
  readonly kafka: string | undefined
  /** It names the first cause. */
  readonly headline: string
  /** The evidence, and what was taken from the log. */
  readonly summary: string
  readonly matches: readonly Match[]
  /** The causes of all messages, each once and with evidence. The most likely one is first. */
  readonly causes: readonly ListedCause[]
  /** The index of the first match that lists the cause in the headline. */
  readonly mainMatch: number
  readonly unknown: Log['unknown']
  /** Absent if no known message has a timestamp. */
  readonly timeline?: LogTimeline | undefined
}

/** The others are listed on demand. */
export const FIRST_CAUSES = 3

/** With more, the delivery timeout ends a record first. */
const MANY_RETRIES = 10_000

const NO_MATCH = 'No known message of Kafka’s clients or servers was found'
const NO_FAULT = 'A run without any fault has the same error.'
const WHAT_TO_ADD = 'Try the whole stack trace with its “Caused by” lines, or the client’s log from before the error.'

/** The diagnosis without its runs. */
export function diagnosisOf(log: Log): Diagnosis {
  const { kafka, versions, occurrences, unknown, retriesLeft } = log
  // Sender.completeBatch logs what is left after the retry that it starts.
  const retries = retriesLeft && retriesLeft.most < MANY_RETRIES ? retriesLeft.most + 1 : undefined
  const { causesOf, scoreOf, evidenceFor, isNamed, naming, hasWorked, against, findings } = weigh(log)
  const rankOf = ({ message, isError }: Occurrence): number => (message.isMinor ? 2 : isError ? 0 : 1)
  const matches = occurrences
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .map((occurrence): Match => {
      const { message, alternatives } = occurrence
      const isJava = message.client === 'java'
      const values = { ...valuesOfRetries(log, occurrence), ...withKnownValues(occurrence, occurrences) }
      const ranked = causesOf(occurrence)
      // It helps to choose between a mistake in the setup and a failure.
      const asksForHistory = !hasWorked && !evidenceFor(ranked[0]) && ranked.length > 1
      const version = versions[message.client]
      const defaults = version ? clientOf(message.client).defaultsOf?.(version) : {}
      const implied = retries !== undefined && occurrence.process === 'producer' ? { retries: String(retries) } : {}
      return {
        ...occurrence,
        message: withNoteOnWrite(occurrence),
        values,
        settings: { ...defaults, ...implied, ...occurrence.settings },
        writer: describeWriter(occurrence, isJava ? kafka : version),
        timers: message.settings.filter((key) => isJava || alternatives.every((other) => other.settings.includes(key))),
        timer: describeTimer(occurrence, values),
        causes: ranked.map((id) => ({
          ...listedCause(id, occurrence, asksForHistory),
          evidence: evidenceFor(id),
          isNamed: isNamed(id),
        })),
      }
    })
  const all = matches.flatMap((match) => match.causes)
  const otherLines = naming
    .filter(({ names }) => !all.some(({ id }) => names?.includes(id)))
    .slice(0, FIRST_CAUSES)
    .map(
      (line) =>
        `${describeLine(line)} ${line.isOfKafka ? 'Check' : 'If it is about Kafka, check'} this: ${lowered(forAnyClient(causes[line.names?.[0] ?? 'bootstrap']).text)}.`,
    )
  if (matches.length === 0) {
    const summary = [...otherLines, describeUnknown(unknown), WHAT_TO_ADD].filter(Boolean).join(' ')
    return { kafka, proven: [NO_MATCH], headline: NO_MATCH, summary, matches, causes: [], mainMatch: 0, unknown }
  }
  const ranked = all.toSorted((a, b) => scoreOf(b.id) - scoreOf(a.id))
  const [best] = ranked
  const isOpen = !best.evidence && all.some(({ id }) => id !== best.id)
  const limit =
    retries !== undefined && `The producer has a limit of at least ${formatCount(retries, 'retry', 'retries')}`
  const summary = [
    log.mayBeOtherSoftware &&
      'Any Go program can print this error. The answer holds only if it comes from a Kafka client.',
    describeAmbiguity(matches),
    best.evidence,
    ...findings.filter((each) => each !== best.evidence),
    against,
    ...otherLines,
    ...(isOpen ? describeOpen(matches, against !== undefined, log) : []),
    limit && `${limit}${retriesLeft?.fewest === 0 ? ', and a batch used its last one' : ''}.`,
    !isOpen && 'A log alone proves no cause.',
    matches.some(({ lacksSettings }) => lacksSettings) &&
      'The list of settings ends early, so the runs use defaults for the rest.',
    describeUnknown(unknown),
    ...substitutionNotesOf([kafka]),
  ]
  const advice = `${isOpen ? 'Several causes fit. ' : ''}${headlineFor(best)}`
  const headline = log.mayBeOtherSoftware ? `If this is about Kafka, ${lowered(advice)}` : advice
  const timeline = logTimelineOf(log)
  const mainMatch = matches.findIndex((match) => match.causes.includes(best))
  return {
    kafka,
    ...openingOf(log, timeline),
    timeline,
    headline,
    summary: summary.filter(Boolean).join(' '),
    matches,
    causes: causeListOf(
      ranked.map(({ id }) => id),
      matches,
    ),
    mainMatch,
    unknown,
  }
}

/** Each cause of `order` that a message has, once. It has the run of the first message for which there is one. */
const causeListOf = (order: readonly CauseId[], matches: readonly Match[]): ListedCause[] =>
  [...new Set(order)].flatMap((id) => {
    const owners = matches.filter(({ causes }) => causes.some((cause) => cause.id === id))
    const own = owners.flatMap(({ causes }) => causes.filter((cause) => cause.id === id))
    if (own.length === 0) return []
    const { attempt } = own.find((cause) => typeof cause.attempt === 'object') ?? own[0]
    const evidence = own[0].evidence ?? `It can give the message “${owners[0].message.title}”.`
    return { ...own[0], evidence, ...(attempt && { attempt }) }
  })

const headlineFor = ({ text }: Pick<ListedCause, 'text'>): string => `Check first: ${lowered(text)}`

/** Why no cause stands out, and which lines would tell the first ones apart. */
function describeOpen(
  matches: readonly Match[],
  hasMovedDown: boolean,
  { hasOtherLines, hasClientLog, phrases }: Log,
): (string | false)[] {
  const [{ message, role, alternatives, isWriterShown, causes: listed }] = matches
  const isNarrowed =
    hasMovedDown ||
    matches.some(
      (match) => match.causes.some(({ evidence }) => evidence) || match.causes.length < match.message.causes.length,
    )
  const first = listed.slice(0, FIRST_CAUSES).map(({ id }) => id)
  const wanted = first.map((id) => (causes[id] as UsualCause).shownBy)
  const hasAttempts = matches.some((match) => logEventOf(match.message).connectFailure)
  const isPasted = (line: string): boolean =>
    phrases.some((phrase) => line.includes(`“${phrase}”`)) ||
    (hasAttempts && /connection (?:errors|attempts)/.test(line))
  const lines = [...new Set(wanted.flatMap((each) => each ?? []))].filter((line) => !isPasted(line))
  const needsClientLog = !wanted.some(Boolean) ? message.client !== 'java' : first.some((id) => id in connectionCauses)
  return [
    isNarrowed
      ? 'The text narrows the causes down, and the rest are in their usual order.'
      : `${matches.length > 1 ? 'These messages' : 'This message'} alone cannot tell the causes apart, so they are in their usual order.`,
    hasOtherLines && 'The text also has lines that are not known here, which may tell more.',
    lines.length > 0
      ? `To tell the first causes apart, look for these: ${lines.join('; ')}.`
      : 'The check of the first cause confirms or excludes it.',
    needsClientLog &&
      isWriterShown &&
      alternatives.length === 0 &&
      role !== 'server' &&
      !hasClientLog &&
      clientOf(message.client).debug,
  ]
}

function describeUnknown({ count, lines }: Log['unknown']): string {
  if (count === 0) return ''
  const where = `${lines.length > 1 ? 'lines' : 'line'} ${lines.join(', ')}${count > lines.length ? ', …' : ''}`
  return `${formatCount(count, 'timeout is', 'timeouts are')} not known here (${where}).`
}

/** Makes 1 run for each cause. It has all values that the log has for its client, and ends in that client's error. */
export async function withRuns(diagnosis: Diagnosis, run: CauseRunner): Promise<Diagnosis> {
  const attempts = new Map<string, ReproductionAttempt>()
  const attemptOf = async (match: Match, id: CauseId): Promise<ReproductionAttempt> => {
    const own = diagnosis.matches.filter(
      (other) => other === match || (other.message.id !== match.message.id && isSameWriter(match, other)),
    )
    const target =
      own.find(
        ({ message, isError }) =>
          message.run &&
          message.run.situation === match.message.run?.situation &&
          // A run that ends in a timeout does not show a message that has none, unless it goes on to the error.
          (isError || (message.causes.includes(id) && (message.settings.length === 0 || match.timers.length > 0))),
      ) ?? match
    const key = `${diagnosis.matches.indexOf(target)} ${id}`
    const implied = [...own, target].flatMap(({ values }) =>
      Object.entries(values).map(([name, { likely }]) => [name, likely]),
    )
    const config = Object.assign(
      {},
      ...own.map(({ settings }) => settings),
      target.settings,
      Object.fromEntries(implied),
    )
    const attempt = attempts.get(key) ?? (await reproduce(target, causes[id], { kafka: diagnosis.kafka, config }, run))
    attempts.set(key, attempt)
    return attempt
  }
  const matches: Match[] = []
  for (const match of diagnosis.matches) {
    const hasValue =
      match.message.client === 'java' && match.timers.some((key) => key !== BROKER_IDLE && key in match.values)
    const withoutFault = hasValue && (await attemptOf(match, 'too-short'))
    const listed: ListedCause[] =
      typeof withoutFault === 'object'
        ? [{ ...listedCause('too-short', match), evidence: NO_FAULT, attempt: withoutFault }]
        : []
    for (const cause of match.causes.filter(({ id }) => id !== listed.at(0)?.id))
      listed.push({ ...cause, attempt: await attemptOf(match, cause.id) })
    matches.push({
      ...match,
      causes: listed.toSorted((a, b) => Number(b.isNamed ?? false) - Number(a.isNamed ?? false)),
    })
  }
  const firsts = matches.map(({ causes: [first] }) => first)
  const order = diagnosis.causes.map(({ id }) => id)
  if (
    firsts.some(({ isNamed }) => isNamed) ||
    !firsts.some(({ id, attempt }) => id === 'too-short' && typeof attempt === 'object')
  ) {
    const afterNamed = diagnosis.causes.findLastIndex(({ isNamed }) => isNamed) + 1
    return {
      ...diagnosis,
      matches,
      causes: causeListOf(order.includes('too-short') ? order : order.toSpliced(afterNamed, 0, 'too-short'), matches),
    }
  }
  const summary = [NO_FAULT, describeUnknown(diagnosis.unknown), ...substitutionNotesOf([diagnosis.kafka])]
    .filter(Boolean)
    .join(' ')
  return {
    ...diagnosis,
    headline: headlineFor(causes['too-short']),
    summary,
    matches,
    causes: causeListOf(['too-short', ...order], matches),
  }
}

/** The cause without the names of Java's settings and metrics. */
const forAnyClient = (cause: UsualCause): UsualCause => ({ ...cause, ...cause.inOtherClients })

/** Many clients have copied Kafka's words, so a message in the table of Java is not enough. */
const isShownAsJava = ({ message, alternatives, isWriterShown }: Occurrence): boolean =>
  message.client === 'java' && isWriterShown && alternatives.length === 0

/** Only a producer's request can have written records. */
function withNoteOnWrite({ message, role, request }: Occurrence): MessageFacts {
  const { meaning, noteOnWrite } = message
  return noteOnWrite && mayBeProduce(role, request) ? { ...message, meaning: `${meaning} ${noteOnWrite}` } : message
}

function listedCause(id: CauseId, occurrence: Occurrence, asksForHistory = false): ListedCause {
  const {
    text,
    confirm,
    excludedBy,
    longerTimer,
    longer = 'A longer timeout does not help.',
  } = isShownAsJava(occurrence) ? (causes[id] as UsualCause) : forAnyClient(causes[id])
  const hasTimer = occurrence.message.settings.some((key) => key !== BROKER_IDLE && longerTimer?.test(key) !== false)
  const parts = confirm.split('`').map((part, n) => (n % 2 === 1 ? code(part) : part))
  const typical =
    excludedBy && id !== 'bootstrap' && asksForHistory
      ? [' This is typical if it has never worked, or after a change.']
      : []
  const helps = hasTimer ? `${remedies[id]} ${longer}` : remedies[id]
  return { id, text, confirm: [...parts, ...typical], helps, ...(hasTimer && { longer }) }
}

function valuesOfRetries(log: Log, occurrence: Occurrence): ImpliedValues {
  const gap = retryGapOf(log, occurrence)
  const note = 'It follows from the time between the lines, which also has a backoff.'
  return gap ? { 'request.timeout.ms': { ...elapsed(gap, Infinity), note } } : {}
}

/** A logged setting, or the exact value in another message, replaces an estimate that it does not contradict. */
function withKnownValues(own: Occurrence, all: readonly Occurrence[]): ImpliedValues {
  const { message, values, settings } = own
  const known = message.settings.flatMap((key) => {
    const stated = all.flatMap((other) => (isSameWriter(own, other) ? (other.values[key] ?? []) : []))
    const [only, another] = new Set(stated.flatMap(({ min, max }) => (min === max ? min : [])))
    const [value, implied] = [Number(settings[key] ?? (another === undefined ? only : undefined)), values[key]]
    const fits = implied ? implied.min < implied.max && value <= implied.max : Number.isFinite(value)
    return fits ? [[key, exactly(value)]] : []
  })
  return { ...values, ...Object.fromEntries(known) }
}
