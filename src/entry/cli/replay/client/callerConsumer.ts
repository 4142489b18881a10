// Replays the consumer and admin client cases of the layer client-producer-caller: how their constructors validate a
// set of properties.

import { clientReleases } from '../../../../base/kafka/releases.ts'
import type { Properties } from '../../../../base/kafka/settings/crossValidation.ts'
import { validateWithMessages } from '../../../../base/kafka/settings/messages.ts'
import { hasClient, settingOf } from '../../../../base/kafka/settings/settings.ts'
import type { Component } from '../../../../base/kafka/settings/types.ts'
import { type Event, firstDifference, type NotBuilt, type Recording, type Replay } from '../recording.ts'

type Input = { readonly what: string; readonly config: Properties }

/** The client type of a case, by the prefix of its `what`. */
const constructors: { readonly [what: string]: Component } = {
  'new KafkaConsumer': 'consumer',
  'new AdminClient': 'admin',
  'new KafkaAdminClient': 'admin',
}

export const isConsumerOrAdminCase = (what: string): boolean => /Consumer|Admin/.test(what)

/** Replays one constructor case. */
export const replayCallerConsumer: Replay = (recording) => {
  const { what, config } = recording.input as Input
  const component = Object.entries(constructors).find(([name]) => what.startsWith(name))?.[1]
  if (!component) return notBuilt(`${what} was not recorded for any supported release.`)
  const version = recording.id.split('/')[1] ?? ''
  const release = clientReleases.find(({ id, draft }) => !draft && `${version}.`.startsWith(`${id}.`))
  if (!release || !hasClient(release, component)) return notBuilt('this release is not supported.')
  return firstDifference('events', recording.events, [replayConstructor(recording, release.id, component, config)])
}

const notBuilt = (reason: string): NotBuilt => ({ what: 'not built', reason })

/**
 * Rules that the constructor checks after the config class has accepted each value. It wraps their exceptions in a
 * KafkaException.
 */
const wrappedExceptions: { readonly [rule: string]: string } = {
  X3: 'ConfigException',
  X4: 'IllegalArgumentException',
  X5: 'ConfigException',
}

/** The constructor's outcome: the exception, or the effective values of the settings that the recorder queried. */
function replayConstructor({ events }: Recording, kafka: string, component: Component, config: Properties): Event {
  const requested = (events[0] ?? []).slice(3).filter((_, i) => i % 2 === 0)
  const { verdict, effective, fields } = validateWithMessages(kafka, config, component)
  if (verdict !== 'rejected') {
    const inForce = (key: string) => effective[key] ?? config[key] ?? settingOf(kafka, key, component)?.default
    return [0, 'RETURN', 'accepted', ...requested.flatMap((key) => [key, inForce(String(key))])]
  }
  const cause = wrappedExceptions[fields.find((field) => field.verdict === 'rejected')?.refusal ?? '']
  return [0, 'RETURN', 'rejected', ...(cause ? ['KafkaException', cause] : ['ConfigException'])]
}
