// Reads the settings that Kafka prints: in a log (AbstractConfig.logAll), and for `kafka-configs` and
// `kafka-topics` with `--describe`.

import type { ConfigComponent } from '../../../../base/kafka/verdicts/types.ts'
import { componentIn, isChecked } from '../keys.ts'
import type { Pair } from '../pair.ts'

const HEADER = /\b(\w{1,60})Config values:|\b(?:(All)|Dynamic|Default) configs for (topic|broker)/
/** A container's name or a time may come before it. */
const LOGGED = /(?:^|\s)([a-z][a-z\d.]{1,99}) =(?: (.*)|$)/
const DESCRIBED = /^\s*([a-z][a-z\d.]+)=(\S*) sensitive=\w+ synonyms=\{(\w*)/
const TOPIC = /\bReplicationFactor: ?(\d+)\s+Configs: ?(\S*)/
const DEFAULT_ASSIGNORS = /^[a-z.]+RangeAssignor(, [a-z.]+CooperativeStickyAssignor)?$/

function componentOfClass(name: string): ConfigComponent | undefined {
  if (name === 'Kafka') return 'broker'
  return /^(Producer|Consumer|AdminClient)$/.test(name) ? componentIn(name) : undefined
}

/** Undefined if the setting is not set. */
function loggedValue(key: string, printed = ''): string | undefined {
  const value = printed.trim().replace(/^\[|\]$|\bclass /g, '')
  const isUnset = value === '' || value === 'null' || (key.endsWith('.id') && value === '-1')
  return isUnset || DEFAULT_ASSIGNORS.test(value) ? undefined : value
}

/** The checked settings. Empty if the text is no such output. */
export function readToolOutput(text: string): Pair[] {
  if (!/Config values:| sensitive=|ReplicationFactor:/.test(text)) return []
  const pairs: Pair[] = []
  let block: Pick<Pair, 'scope' | 'component'> = { scope: '' }
  let listsAll = false
  const add = (key: string, value: string | undefined, line: number, more?: Partial<Pair>) => {
    if (value !== undefined && (isChecked(key) || key === 'partitions'))
      pairs.push({ key, written: key, value, line, format: 'log', ...block, ...more })
  }
  const read = (part: string, line: number) => {
    const header = HEADER.exec(part)
    const described = DESCRIBED.exec(part)
    const topic = TOPIC.exec(part)
    const logged = block.component && LOGGED.exec(part)
    if (header) {
      block = { scope: `block ${line}`, component: header[1] ? componentOfClass(header[1]) : componentIn(header[3]) }
      listsAll = header[2] !== undefined
    } else if (described) {
      const [, key, value, source] = described
      const isDefault = source === 'DEFAULT_CONFIG' || (listsAll && source === '')
      add(key, loggedValue(key, value), line, isDefault ? { mayBeDefault: true } : {})
    } else if (topic) {
      add('partitions', /PartitionCount: ?(\d+)/.exec(part)?.[1], line, { scope: `topic ${line}`, component: 'topic' })
      for (const setting of [`replication.factor=${topic[1]}`, ...topic[2].split(/,(?=[a-z.]+=)/)]) {
        const [key, value] = setting.split('=')
        add(key, value, line, { scope: `topic ${line}`, component: 'topic' })
      }
    } else if (logged) add(logged[1], loggedValue(logged[1], logged[2]), line, { mayBeDefault: true })
  }
  for (const [index, line] of text.split('\n').entries()) {
    // A JSON log has the whole block in one line.
    if (!line.startsWith('#')) for (const part of line.split(/\\n(?:\\t)?/)) read(part, index + 1)
  }
  return pairs
}
