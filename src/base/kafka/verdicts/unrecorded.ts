// The settings that rules depend on, although the recordings have no definition of them.

import { definitionsOf } from './definitions.ts'
import { isSince } from './judgment.ts'
import type { ConfigComponent, Definition } from './types.ts'

type Row = readonly [key: string, definition: Definition, since?: string, before?: string]

const required: Definition = { type: 'string', required: true }
const roles: Definition = { type: 'list', words: ['broker', 'controller'], rule: 'list of' }

const rows: { readonly [component in ConfigComponent]?: readonly Row[] } = {
  producer: [
    ['key.serializer', required],
    ['value.serializer', required],
  ],
  consumer: [
    ['key.deserializer', required],
    ['value.deserializer', required],
  ],
  broker: [
    ['zookeeper.connect', required, '0', '2.8'],
    ['zookeeper.connect', { type: 'string' }, '2.8', '4.0'],
    ['broker.id.generation.enable', { type: 'boolean', default: 'true' }, '0.9.0.1', '4.0'],
    ['reserved.broker.max.id', { type: 'int', default: '1000', min: 0 }, '0.9', '4.0'],
    ['broker.id', { type: 'int', required: true, min: 0 }, '0', '0.9'],
    ['broker.id', { type: 'int' }, '0.9'],
    ['message.max.bytes', { type: 'int', default: '1000012', min: 0 }, '0', '2.5'],
    ['message.max.bytes', { type: 'int', default: '1048588', min: 0 }, '2.5'],
    ['process.roles', roles, '2.8', '4.0'],
    ['process.roles', { ...roles, required: true }, '4.0'],
    ['node.id', { type: 'int' }, '2.8', '4.0'],
    ['node.id', { type: 'int', required: true, min: 0 }, '4.0'],
    ['controller.listener.names', { type: 'string' }, '2.8', '4.2'],
    ['controller.listener.names', required, '4.2'],
  ],
  topic: [['segment.bytes', { type: 'int', default: '1073741824' }]],
  'old-producer': [
    ['client.id', { type: 'string' }],
    ['compression.codec', { type: 'string', default: 'none', anyCase: true }],
  ],
  'old-consumer': [
    ['zookeeper.connect', required],
    ['client.id', { type: 'string' }],
    ['offsets.storage', { type: 'string', default: 'zookeeper', anyCase: true }, '0.8.2'],
  ],
}

/** Whether this table knows which releases have the setting. */
export const isUnrecordedKey = (component: ConfigComponent, key: string): boolean =>
  rows[component]?.some(([name]) => name === key) ?? false

const cache = new Map<string, ReadonlyMap<string, Definition>>()

/** These settings of a recorded release, followed by its recorded settings. */
export function allDefinitionsOf(component: ConfigComponent, kafka: string): ReadonlyMap<string, Definition> {
  const id = `${component} ${kafka}`
  const known = cache.get(id)
  if (known) return known
  const own = (rows[component] ?? []).flatMap(([key, definition, since = '0', before]) =>
    isSince({ kafka }, since) && !(before && isSince({ kafka }, before)) ? [[key, definition] as const] : [],
  )
  const definitions = new Map([...own, ...definitionsOf(component, kafka)])
  cache.set(id, definitions)
  return definitions
}
