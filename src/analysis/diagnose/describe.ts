// The sentences about who wrote a message, its timer and its runs.

import { formatPreciseDuration } from '../../base/core/text/duration.ts'
import { formatCount, formatList } from '../../base/core/text/grammar.ts'
import { formatNumber } from '../../base/core/text/number.ts'
import { code, joinRichText, type RichText, toPlainText } from '../../base/core/text/richText.ts'
import { BROKER_IDLE } from './events/connections.ts'
import type { Occurrence } from './log/log.ts'
import { clientOf, clients } from './messages.ts'
import type { ReproductionAttempt } from './reproduce.ts'
import type { ImpliedValues, MessageFacts } from './types.ts'

/** A sentence as a part of another one. */
export const lowered = (text: string): string =>
  text.replace(/^[A-Z](?![A-Z]|ooKeeper|afka)/, (letter) => letter.toLowerCase())

/** Undefined if no command of these causes needs it. */
export const noteOnCommands = (shown: readonly { readonly confirm: RichText }[]): string | undefined =>
  shown.some(({ confirm }) => toPlainText(confirm).includes('CLIENT.properties'))
    ? 'In the commands, CLIENT.properties has the TLS and SASL settings for Kafka’s own tools. Without either, it is an empty file.'
    : undefined

const fitsAnyClient = ({ alternatives }: Occurrence): boolean => alternatives.length === clients.length - 1

const namesOf = ({ message, alternatives }: Occurrence): string[] =>
  [message, ...alternatives].map(({ client }) => clientOf(client).name)

/** `kafka-python or aiokafka`. Of more than 2 clients that fit, it names the one that the message is read as. */
export function describeReadClients(occurrence: Occurrence): string {
  const names = namesOf(occurrence)
  return names.length > 2 ? names[0] : formatList(names, 'or')
}

/** `librdkafka 1.9.2 producer, Produce request`. */
export function describeWriter(occurrence: Occurrence, version: string | undefined): string {
  const { role, request, message, isWriterShown, isRoleShown } = occurrence
  const names = formatList(namesOf(occurrence), 'or')
  const isJava = message.client === 'java' && occurrence.alternatives.length === 0
  const any = isJava ? 'client or server' : 'client'
  const kind = !role ? any : isRoleShown ? role.replace('admin', 'admin client') : `${any}, probably a ${role}`
  const who =
    role === 'server'
      ? ['Server or framework', version]
      : fitsAnyClient(occurrence)
        ? ['Any', version, kind]
        : isWriterShown
          ? [names, version, kind]
          : [`Unknown client, read as ${names}`]
  return who.filter(Boolean).join(' ') + (request ? `, ${request} request` : '')
}

export function describeAmbiguity(occurrences: readonly Occurrence[]): string | undefined {
  const open = occurrences.find(
    (each) => each.alternatives.length > 0 && (!fitsAnyClient(each) || each.message.settings.length > 0),
  )
  return (
    open &&
    `The text fits ${fitsAnyClient(open) ? 'any client' : formatList(namesOf(open))}. Choose your client, on the command line with --client.`
  )
}

export function describeTimer({ message, alternatives, isWriterShown }: Occurrence, values: ImpliedValues): RichText {
  const { settings } = message
  const all = [message, ...alternatives]
  if (alternatives.some((other) => other.settings.join() !== settings.join())) {
    const each = all.map((one) => [
      ...(one.settings.length > 0 ? listTimers(one, values) : ['none']),
      ` in ${clientOf(one.client).name}`,
    ])
    return ['The timer depends on the client: ', ...joinRichText(each, '; '), '.']
  }
  if (settings.length === 0 && message.timerNote) return [message.timerNote]
  if (settings.length === 0 && message.event === 'call-timeout')
    return ['The timer is most likely the application’s own. The lines before the error can show another.']
  if (settings.length === 0) return ['This message names no timeout setting.']
  if (settings[0] === BROKER_IDLE)
    return [
      `If the connection was idle, the timer is ${message.client === 'java' ? '' : 'the broker’s '}`,
      code(BROKER_IDLE),
      '.',
    ]
  const unknown = settings.some((key) => key in values) ? [] : [' No certain value was read from the text.']
  const notes = settings.flatMap((key) => (values[key]?.note ? ` ${values[key].note}` : []))
  if (message.timerNote) notes.push(` ${message.timerNote}`)
  // Clients with the same names have different defaults.
  const where = isWriterShown || all.length > 1 ? '' : ` in ${clientOf(message.client).name}`
  const start = message.isTimerOptional ? `If a timer expired${where}, it is ` : `The timer${where} is `
  return [start, ...listTimers(all.length > 1 ? { settings } : message, values), '.', ...notes, ...unknown]
}

function listTimers(
  { settings, client = '' }: Pick<MessageFacts, 'settings'> & { readonly client?: string },
  values: ImpliedValues,
): RichText {
  const { timers, otherDefaults } = clientOf(client)
  const each = settings.map((key): RichText => {
    const [usual] = timers[key] ?? []
    const other = otherDefaults?.[key] ? `, but ${otherDefaults[key]}` : ''
    if (!values[key]) return [code(key), usual ? ` (by default ${formatPreciseDuration(usual)}${other})` : '']
    const { min, max, likely } = values[key]
    if (min === 0 && max > 1000)
      return [code(key), ` (at most ${formatNumber(max)} ms; the runs take ${formatPreciseDuration(likely)})`]
    const range = min === max ? '' : `, or between ${formatNumber(min)} and ${formatNumber(max)} ms`
    return [code(key), ` (${min === max ? '' : 'most likely '}${formatPreciseDuration(likely)}${range})`]
  })
  return joinRichText(each, ', or else ')
}

/** `In 3 lines, from 12:00:01 to 12:00:09, first in line 7`. A client can log 1 event in several lines. */
export function describeCount({ count, first, last, line }: Occurrence): string {
  const times = first && (first === last ? `at ${first}` : `from ${first} to ${last}`)
  const parts = [
    count > 1 ? `In ${formatCount(count, 'line')}` : 'Once',
    times,
    `${count > 1 ? 'first in ' : ''}line ${line}`,
  ]
  return parts.filter(Boolean).join(', ')
}

/** What a run has shown, or why there is none. */
export function describeAttempt(attempt: ReproductionAttempt): string {
  if (attempt === 'not simulated') return 'Not simulated.'
  if (attempt === 'differs') return 'The simulation does not give this error for this cause. That does not rule it out.'
  return `Simulated${attempt.isStandIn ? ' with the Java client in its place' : ''}, at ${formatPreciseDuration(attempt.at)}: ${attempt.sentence}`
}
