// Writes the sentences about one known message of a log: who wrote it, which timer expired, and what a run has shown.
// An example is "The timer is request.timeout.ms (by default 30 s). The text does not show its value for certain."

import { formatPreciseDuration } from '../../base/core/text/duration.ts'
import { formatCount, formatList } from '../../base/core/text/grammar.ts'
import { formatNumber } from '../../base/core/text/number.ts'
import { code, joinRichText, type RichText, toPlainText } from '../../base/core/text/richText.ts'
import { BROKER_IDLE } from './events/connections.ts'
import type { Occurrence } from './log/log.ts'
import { clientOf, clients } from './messages.ts'
import type { ReproductionAttempt } from './reproduce.ts'
import type { ImpliedValues, LoggingClient, MessageFacts, ValueRange } from './types.ts'

/** If a timeout can be anything from 0 to more than this, the text does not call any value likely. */
const WIDE_RANGE_MS = 1000

/** Returns who wrote a message, such as `librdkafka 1.9.2 producer, Produce request`. */
export function describeWriter(occurrence: Occurrence, version: string | undefined): string {
  const writer = describeProcess(occurrence, version)
  return occurrence.request ? `${writer}, ${occurrence.request} request` : writer
}

function describeProcess(occurrence: Occurrence, version: string | undefined): string {
  const withVersion = (name: string): string => (version ? `${name} ${version}` : name)
  if (occurrence.role === 'server') return withVersion('Server or framework')
  if (fitsAnyClient(occurrence)) return `${withVersion('Any')} ${describeRole(occurrence)}`
  const clientNames = formatList(listClientNames(occurrence), 'or')
  if (!occurrence.isWriterShown) return `Unknown client, read as ${clientNames}`
  return `${withVersion(clientNames)} ${describeRole(occurrence)}`
}

/** Returns the kind of process, such as `producer`, or `client, probably a consumer` if the text only suggests it. */
function describeRole({ message, alternatives, role, isRoleShown }: Occurrence): string {
  const isOnlyJava = message.client === 'java' && alternatives.length === 0
  const unknownRole = isOnlyJava ? 'client or server' : 'client'
  if (!role) return unknownRole
  if (!isRoleShown) return `${unknownRole}, probably a ${role}`
  return role === 'admin' ? 'admin client' : role
}

/** Returns the clients that fit a message, such as `kafka-python or aiokafka`. Of more than two, it names only the first. */
export function describeReadClients(occurrence: Occurrence): string {
  const names = listClientNames(occurrence)
  return names.length > 2 ? names[0] : formatList(names, 'or')
}

/** Returns the request to choose a client, or undefined if no message needs that. */
export function describeAmbiguity(occurrences: readonly Occurrence[]): string | undefined {
  const ambiguous = occurrences.find(needsChoiceOfClient)
  if (!ambiguous) return undefined
  const fittingClients = fitsAnyClient(ambiguous) ? 'any client' : formatList(listClientNames(ambiguous), 'or')
  return `The text can come from ${fittingClients}. Choose your client in the page, or with --client on the command line.`
}

/** Returns whether several clients fit a message. That does not matter if it fits all of them and has no timer. */
function needsChoiceOfClient(occurrence: Occurrence): boolean {
  if (occurrence.alternatives.length === 0) return false
  const namesTimer = occurrence.message.settings.length > 0
  return namesTimer || !fitsAnyClient(occurrence)
}

function fitsAnyClient({ alternatives }: Occurrence): boolean {
  return alternatives.length === clients.length - 1
}

function listClientNames({ message, alternatives }: Occurrence): string[] {
  return [message, ...alternatives].map(({ client }) => clientOf(client).name)
}

/** Returns the sentences that say which timer expired. `values` has what the log implies about each setting. */
export function describeTimer(occurrence: Occurrence, values: ImpliedValues): RichText {
  const { message, alternatives } = occurrence
  const dependsOnClient = alternatives.some((other) => other.settings.join() !== message.settings.join())
  if (dependsOnClient) {
    const timersByClient = [message, ...alternatives].map((meaning) => listTimersOfClient(meaning, values))
    return ['The timer depends on the client: ', ...joinRichText(timersByClient, '; '), '.']
  }
  if (message.settings.length === 0) return [describeMissingTimer(message)]
  // This is connections.max.idle.ms. A closed connection does not prove that it was idle, so the sentence has a
  // condition.
  if (message.settings[0] === BROKER_IDLE) {
    const owner = message.client === 'java' ? '' : 'the broker’s '
    return [`If the connection was idle, the timer is ${owner}`, code(BROKER_IDLE), '.']
  }
  return [...nameTimers(occurrence, values), ...listTimerNotes(message, values)]
}

/** Returns words such as "request.timeout.ms (by default 30 s) in kafka-python". */
function listTimersOfClient(message: MessageFacts, values: ImpliedValues): RichText {
  const client = clientOf(message.client)
  const timers = message.settings.length > 0 ? listTimers(message.settings, client, values) : ['none']
  return [...timers, ` in ${client.name}`]
}

function describeMissingTimer({ timerNote, event }: MessageFacts): string {
  if (timerNote) return timerNote
  if (event === 'call-timeout')
    return 'The timeout is most likely one that the application set itself. The lines before the error may show that a different timeout expired.'
  return 'This message does not name a timeout setting.'
}

/** Returns a sentence such as "The timer is request.timeout.ms (30 s)." */
function nameTimers({ message, alternatives, isWriterShown }: Occurrence, values: ImpliedValues): RichText {
  const fitsSeveralClients = alternatives.length > 0
  const client = clientOf(fitsSeveralClients ? 'java' : message.client)
  // Clients with the same names for their settings have different defaults, so the sentence names a guessed client.
  const isClientGuessed = !isWriterShown && !fitsSeveralClients
  const inClient = isClientGuessed ? ` in ${client.name}` : ''
  const start = message.isTimerOptional ? `If a timer expired${inClient}, it is ` : `The timer${inClient} is `
  return [start, ...listTimers(message.settings, client, values), '.']
}

/** Returns the sentences that follow the timers. Each starts with a space. */
function listTimerNotes({ settings, timerNote }: MessageFacts, values: ImpliedValues): string[] {
  const notes: string[] = []
  for (const key of settings) {
    const note = values[key]?.note
    if (note) notes.push(` ${note}`)
  }
  if (timerNote) notes.push(` ${timerNote}`)
  const hasValue = settings.some((key) => key in values)
  if (!hasValue) notes.push(' The text does not show its value for certain.')
  return notes
}

/** Returns each setting with its value in the log, or else with its default in the client. */
function listTimers(keys: readonly string[], client: LoggingClient, values: ImpliedValues): RichText {
  const timers = keys.map((key): RichText => {
    const valueText = values[key] ? describeValue(values[key]) : describeDefault(key, client)
    return [code(key), valueText]
  })
  return joinRichText(timers, ', or else ')
}

function describeValue({ min, max, likely }: ValueRange): string {
  const duration = formatPreciseDuration(likely)
  if (min === 0 && max > WIDE_RANGE_MS) return ` (at most ${formatNumber(max)} ms, simulated as ${duration})`
  if (min === max) return ` (${duration})`
  return ` (most likely ${duration}, which we estimate from the log)`
}

function describeDefault(key: string, { timers, otherDefaults }: LoggingClient): string {
  const [defaultMs] = timers[key] ?? []
  if (!defaultMs) return ''
  const duration = formatPreciseDuration(defaultMs)
  const exception = otherDefaults?.[key]
  return exception ? ` (by default ${duration}, but ${exception})` : ` (by default ${duration})`
}

/**
 * Returns where a message is, such as `In 3 lines, from 12:00:01 to 12:00:09, first in line 7`. It counts lines and not
 * events, because a client can log one event in several lines.
 */
export function describeCount({ count, first: firstTime, last: lastTime, line }: Occurrence): string {
  const isRepeated = count > 1
  const parts = [isRepeated ? `In ${formatCount(count, 'line')}` : 'Once']
  if (firstTime) parts.push(firstTime === lastTime ? `at ${firstTime}` : `from ${firstTime} to ${lastTime}`)
  parts.push(isRepeated ? `first in line ${line}` : `line ${line}`)
  return parts.join(', ')
}

/** Returns what the run of a cause has shown, or why there is no run. */
export function describeAttempt(attempt: ReproductionAttempt): string {
  if (attempt === 'not simulated') return 'This cause is not simulated.'
  if (attempt === 'differs')
    return 'Our simulation of this cause does not give this error, but the cause is still possible in a real system.'
  const time = formatPreciseDuration(attempt.at)
  if (attempt.isStandIn)
    return `We simulated this cause with the Java client instead of yours. The error occurs ${time} into that run. ${attempt.sentence}`
  return `We simulated this cause. The error occurs ${time} into that run. ${attempt.sentence}`
}

/** Returns the note that explains the file CLIENT.properties, or undefined if no command that confirms a cause uses it. */
export function noteOnCommands(shownCauses: readonly { readonly confirm: RichText }[]): string | undefined {
  const usesFile = shownCauses.some(({ confirm }) => toPlainText(confirm).includes('CLIENT.properties'))
  if (!usesFile) return undefined
  return 'In the commands, CLIENT.properties is a file with the TLS and SASL settings for Kafka’s own tools. If you use neither TLS nor SASL, use an empty file.'
}

/** Puts the first letter of a sentence in lower case, so that it can continue another. `TLS`, `ZooKeeper` and `Kafka` stay. */
export function lowerSentenceStart(text: string): string {
  return text.replace(/^[A-Z](?![A-Z]|ooKeeper|afka)/, (letter) => letter.toLowerCase())
}
