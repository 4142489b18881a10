// Checks our validation of settings against recordings of the real constructors of KafkaConsumer and the admin client.
// A "case" is one recorded experiment. Those that this file replays are part of the recording client-producer-caller.
//
// A case gives a constructor some properties, and has one event with the outcome. An event starts with its time:
//
//   [0, 'RETURN', 'accepted', 'request.timeout.ms', 30000]          with the effective value of some settings
//   [0, 'RETURN', 'rejected', 'KafkaException', 'ConfigException']  with the exception and its cause
//
// This file computes the same event from our rules, and compares the two.

import { clientReleases } from '../../../../base/kafka/releases.ts'
import type { Properties } from '../../../../base/kafka/settings/crossValidation.ts'
import { validateWithMessages } from '../../../../base/kafka/settings/messages.ts'
import { hasClient, settingOf } from '../../../../base/kafka/settings/settings.ts'
import type { Component } from '../../../../base/kafka/settings/types.ts'
import { type Event, firstDifference, type NotBuilt, type Recording, type Replay } from '../recording.ts'

/** `what` is the recorded call, such as `new KafkaConsumer`, and `config` has its properties. */
type Input = { readonly what: string; readonly config: Properties }

/** The kind of client that a call creates, by the start of its text. */
const clientByConstructor: { readonly [call: string]: Component } = {
  'new KafkaConsumer': 'consumer',
  'new AdminClient': 'admin',
  'new KafkaAdminClient': 'admin',
}

/**
 * The exceptions of the rules that a constructor checks after the config class has accepted each value. It wraps them in a
 * KafkaException. The ids of the rules are those of crossValidation.ts.
 */
const wrappedExceptionByRule: { readonly [rule: string]: string } = {
  /** The request timeout is too short. */
  X3: 'ConfigException',
  /** The heartbeat interval is too long for the session timeout. */
  X4: 'IllegalArgumentException',
  /** The timeout of a call is too short for the request timeout. */
  X5: 'ConfigException',
}

/** In the event of an accepted configuration, keys and values alternate from this index on. */
const FIRST_KEY_INDEX = 3

export const isConsumerOrAdminCase = (call: string): boolean => /Consumer|Admin/.test(call)

/** Replays one case. Returns its first difference from the recording, or the reason why it cannot be replayed. */
export const replayCallerConsumer: Replay = (recording) => {
  const { what: call, config } = recording.input as Input
  const constructorName = Object.keys(clientByConstructor).find((name) => call.startsWith(name))
  if (!constructorName) return notBuilt(`${call} was not recorded for any supported release.`)
  const client = clientByConstructor[constructorName]

  // The second part of a case's id is its version. With the added dots, 3.1.2 belongs to the release 3.1, and 3.10 does not.
  const version = recording.id.split('/')[1] ?? ''
  const release = clientReleases.find(({ id, draft }) => !draft && `${version}.`.startsWith(`${id}.`))
  if (!release || !hasClient(release, client)) return notBuilt('this release is not supported.')

  const simulatedEvent = simulateConstructor(release.id, client, config, listRecordedKeys(recording))
  return firstDifference('events', recording.events, [simulatedEvent])
}

/** Returns the result for a case that we cannot replay, because the simulator does not have its client or its release. */
const notBuilt = (reason: string): NotBuilt => ({ what: 'not built', reason })

/** Returns the keys of the settings whose effective values were recorded. */
function listRecordedKeys({ events }: Recording): unknown[] {
  const keysAndValues = events[0]?.slice(FIRST_KEY_INDEX) ?? []
  return keysAndValues.filter((_, index) => index % 2 === 0)
}

/** Returns the event with the constructor's outcome: its exception, or the effective value for each of `keys`. */
function simulateConstructor(kafka: string, client: Component, config: Properties, keys: readonly unknown[]): Event {
  // `fields` has a verdict for each setting, and `refusal` is the id of the rule that rejects it. `effective` has the values
  // that the client uses in place of the configured ones.
  const { verdict, effective, fields } = validateWithMessages(kafka, config, client)
  if (verdict === 'rejected') {
    const brokenRule = fields.find((field) => field.verdict === 'rejected')?.refusal ?? ''
    const wrappedException = wrappedExceptionByRule[brokenRule]
    if (wrappedException) return [0, 'RETURN', 'rejected', 'KafkaException', wrappedException]
    return [0, 'RETURN', 'rejected', 'ConfigException']
  }

  const findValue = (key: string): unknown => effective[key] ?? config[key] ?? settingOf(kafka, key, client)?.default
  const keysAndValues = keys.flatMap((key) => [key, findValue(String(key))])
  return [0, 'RETURN', 'accepted', ...keysAndValues]
}
