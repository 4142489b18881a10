// Reads the literal settings in source code. Each configuration that the code can build is a scope.

import { definitionOf } from '../../../../../base/kafka/librdkafka/definitions.ts'
import type { ConfigComponent } from '../../../../../base/kafka/verdicts/types.ts'
import { componentIn, isChecked, isKafkaKey } from '../../keys.ts'
import type { AddNote, Pair } from '../../pair.ts'
import { isCommonName } from '../../settings.ts'
import { around, functionName } from './blocks.ts'
import { type CodeMap, type MapEntry, mapsOf } from './maps.ts'
import { itemsOf } from './outline.ts'
import { ADDRESS, configurationsOf } from './variants.ts'

const SCRIPT = /^[ \t]*(def \w+(\(.*\)( -> .*)?:|\(.*[^=]\))?$|from [\w.]+ import |require ['"]|end$)/m
const DOTNET_CLASS = /\b(Producer|Consumer|AdminClient|Client)Config\b(?!\.)/
const KEY = /^([a-z][\w-]*\.[\w.[\]-]+|acks|retries)$/
const MAX_SETTINGS = 900
const OTHER_PURPOSE = /schema|registry|header|payload|json|expected|metric|attribute/i
const OTHER_RECEIVER = /^(System|log|logger|console|span)$/

const isSetting = ({ key, form }: MapEntry, { head }: CodeMap): boolean =>
  form === 'property' ? DOTNET_CLASS.test(head) : KEY.test(key) && key !== 'default.topic.config'

/** A client of the schema registry has `ssl.` settings too, and much software has `retries`. */
function showsKafka({ key, owner, form }: MapEntry): boolean {
  if (owner !== undefined || form === 'property') return true
  const name = key.replace(/^((spring\.)?kafka\.)?((producer|consumer)\.(override\.|properties\.)?)?/, '')
  return form !== 'word' && !/^(ssl\.|retries$)/.test(key) && (isKafkaKey(name) || definitionOf(key) !== undefined)
}

function clientIn(name: string): ConfigComponent | undefined {
  const clients = new Set(name.toLowerCase().match(/producer|consumer|admin/g))
  return clients.size === 1 ? componentIn([...clients][0]) : undefined
}

/** The best evidence comes first: the client that gets the map, the classes of the constants, then names. */
function hintOf({ head, users, block }: CodeMap, entries: readonly MapEntry[]): ConfigComponent | undefined {
  const owners = entries.map(({ owner }) => owner).join()
  if (owners.includes('StreamsConfig')) return undefined
  if (owners.includes('TopicConfig') || /NewTopic|TopicSpec|topic_?conf/i.test(head + users)) return 'topic'
  const blocks = around(block).map((each) => functionName(each) ?? /\bclass \w+/.exec(each.header)?.[0] ?? '')
  return [users.join(), head, owners, ...blocks].map(clientIn).find(Boolean)
}

/** Whether a map is Kafka's, judged by its settings and by what it takes over. */
function isKafkas(map: CodeMap, settings: readonly MapEntry[]): boolean {
  if (settings.some(({ key, owner }) => owner !== undefined || ADDRESS.test(key))) return true
  const names = `${map.head} ${map.users}`
  if (OTHER_PURPOSE.test(names) || OTHER_RECEIVER.test(map.head)) return false
  const strangers = map.entries.filter((entry) => !isSetting(entry, map)).length
  const isForClient = clientIn(names) !== undefined && settings.some(({ form }) => form !== 'word')
  return settings.filter(showsKafka).length > strangers || (isForClient && strangers === 0)
}

/** Never throws. `name` is that of the file. Maps that are not Kafka's give no pairs. */
export function readCode(text: string, note: AddNote, name = ''): Pair[] {
  const maps = mapsOf(itemsOf(text, /\.(py|rb)$/.test(name) || SCRIPT.test(text), note))
  const settings = maps
    .map((map) => [map, map.entries.filter((entry) => isSetting(entry, map))] as const)
    .filter(([, own]) => own.length > 0)
  const [beyond] = settings.flatMap(([, own]) => own).slice(MAX_SETTINGS)
  if (beyond) {
    note(beyond.line, `Source code is read up to ${MAX_SETTINGS} settings. Use only a part of the file.`, 'unread')
    return []
  }
  const configurations = configurationsOf(new Map(settings))
  return configurations.flatMap(({ map, variants }, id) => {
    if (!variants.some((entries) => isKafkas(map, entries))) {
      const setting = map.entries.find((entry) => showsKafka(entry) && isChecked(entry.key) && !isCommonName(entry.key))
      if (setting && !OTHER_RECEIVER.test(map.head))
        note(setting.line, `The map with ${setting.key} does not look like a client’s, so it is not checked.`)
      return []
    }
    const hint = hintOf(map, map.entries)
    return variants.flatMap((entries, variant) =>
      entries.map(({ key, written, value, writtenValue, line, template, start }): Pair => {
        const indent = /(?:^|\n)([ \t]*)$/.exec(text.slice(Math.max(0, start - 100), start))?.[1] ?? ''
        const scope = `map ${id} ${variant}`
        return { key, written, value, writtenValue, line, format: 'code', template: indent + template, scope, hint }
      }),
    )
  })
}
