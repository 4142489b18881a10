// The names and values that the configuration classes of Confluent's .NET client have for librdkafka's settings.

import { capitalize } from '../../core/text/grammar.ts'

/** The settings whose property has the name of an alias. */
const ALIASES: { readonly [key: string]: string } = {
  'request.required.acks': 'acks',
  'queue.buffering.max.ms': 'linger.ms',
  'max.in.flight.requests.per.connection': 'max.in.flight',
  'delivery.timeout.ms': 'message.timeout.ms',
  retries: 'message.send.max.retries',
}

const ACKS: { readonly [acks: string]: string } = { '-1': 'all', 0: 'none', 1: 'leader' }

const inPascalCase = (name: string): string => name.split(/[._-]/).map(capitalize).join('')

/** Whether a name is written like `SessionTimeoutMs`. */
export const isDotnetProperty = (name: string): boolean => /^[A-Z][a-z][A-Za-z]*$/.test(name)

export const dotnetPropertyOf = (key: string): string => inPascalCase(ALIASES[key] ?? key)

/** The member of an enum, such as `All`. Undefined for a number or a boolean, which is written as it is. */
export function dotnetMemberOf(property: string, value: string): string | undefined {
  if (property === 'Acks') return inPascalCase(ACKS[value] ?? value)
  return /^(-?\d+|true|false)$/.test(value) ? undefined : inPascalCase(value)
}
