// Reads the literal settings in source code. Each configuration that the code can build is a scope.

import { definitionOf } from '../../../../../base/kafka/librdkafka/definitions.ts'
import type { ConfigComponent } from '../../../../../base/kafka/verdicts/types.ts'
import type { ReadOptions } from '../../context.ts'
import { componentIn, isKafkaKey } from '../../keys.ts'
import { type AddNote, noNote, type Pair } from '../../pair.ts'
import { isStandIn } from '../../placeholders.ts'
import { uncommented } from '../comments.ts'
import { around, functionName } from './blocks.ts'
import { constantsIn } from './constants.ts'
import { type CodeMap, type MapChange, type MapEntry, mapsOf } from './maps.ts'
import { isScript, itemsOf } from './outline.ts'
import { ADDRESS, configurationsOf } from './variants.ts'

const DOTNET_CLASS = /\b(Producer|Consumer|AdminClient|Client)Config\b(?!\.)/
/** `var options = new ProducerConfig`. Even at the top of a file, no other file can reach such a variable. */
const DOTNET_LOCAL = /^\s*var \w+ = new (\w+\.)*(Producer|Consumer|AdminClient)Config\b/
const KEY = /^([a-z][\w-]*\.[\w.[\]-]+|acks|retries)$/
const MODULE = /^(import|from|package|export|module\.exports|using|use)\b/m
const TEST_FILE = /(Tests?|IT|Spec|[._](test|spec))\.\w+$|^test_/
const TEST_CODE =
  /@Test\b|\[(Fact|Test|Theory)\]|#\[test\]|\*testing\.T\b|\bdef test_|\bassertThrows\b|\bpytest\.raises\b/
/** Another name without a port, such as `BROKER` or `host:port`, is more likely a placeholder than a mistake. */
const REAL_ADDRESS = /:\d|^(localhost|[\d.]+|)$/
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

function literalOf({ key, value }: MapEntry): string | undefined {
  if (value === undefined) return undefined
  return (ADDRESS.test(key) ? REAL_ADDRESS.test(value) : value !== '' && !isStandIn(key, value)) ? value : undefined
}

function noteChanges(changes: readonly MapChange[], { entries }: CodeMap, note: AddNote): void {
  for (const { at, line, key } of changes) {
    const isLater = entries.some((entry) => entry.start < at && entry.key === (key ?? entry.key))
    const says = isLater
      ? 'This line can change settings that were set before it, so their final values are not known.'
      : 'This line can add settings from elsewhere. The check uses their defaults.'
    note(line, says, 'elsewhere')
  }
}

/** Never throws. Maps that are not Kafka's give no pairs. */
export function readCode(source: string, note: AddNote, { name = '', needsFinalValues }: ReadOptions): Pair[] {
  const text = uncommented(source, 'code', name, note)
  const maps = mapsOf(itemsOf(text, isScript(source, name), noNote))
  const settings = maps
    .map((map) => [map, map.entries.filter((entry) => isSetting(entry, map))] as const)
    .filter(([, own]) => own.length > 0)
  const [beyond] = settings.flatMap(([, own]) => own).slice(MAX_SETTINGS)
  if (beyond) {
    note(beyond.line, `Source code is read up to ${MAX_SETTINGS} settings. Use only a part of the file.`, 'unread')
    return []
  }
  const isTest = TEST_FILE.test(name) || TEST_CODE.test(text)
  const withConstants = constantsIn(text)
  const isModule = MODULE.test(text)
  return configurationsOf(maps, new Map(settings)).flatMap(({ map, variants, changes, isFinal }, id) => {
    if (!variants.some((entries) => isKafkas(map, entries))) return []
    noteChanges(changes, map, note)
    // A few pasted lines are meant as the whole configuration.
    const isImportable = isModule && !DOTNET_LOCAL.test(map.head)
    const isOpen = !isFinal && (isImportable || map.users.length > 0 || map.block !== undefined)
    const open = map.isParameter ? 'parameter' : 'part'
    const doubt = isTest ? 'test' : variants.length > 1 ? 'branch' : isOpen ? open : undefined
    const hint = hintOf(map, map.entries)
    return variants.flatMap((entries, variant) =>
      entries.map((entry): Pair => {
        const { key, written, writtenValue, line, template, start } = entry
        // A later line that replaces a setting also leaves its value unknown.
        const isComputed = entry.value === undefined && (changes.length === 0 || entry.isOverridable)
        const asWritten = literalOf(isComputed ? { ...entry, value: withConstants(writtenValue) } : entry)
        const value = entry.isOverridable && needsFinalValues ? undefined : asWritten
        const indent = /(?:^|\n)([ \t]*)$/.exec(text.slice(Math.max(0, start - 100), start))?.[1] ?? ''
        const scope = `map ${id} ${variant}`
        return {
          key,
          written,
          value,
          writtenValue,
          line,
          format: 'code',
          template: indent + template,
          scope,
          hint,
          doubt: entry.isOverridable && value !== undefined ? 'override' : doubt,
        }
      }),
    )
  })
}
