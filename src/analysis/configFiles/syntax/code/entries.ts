// Recognizes the ways in which source code puts a value under a key, in any language. These all give the same entry:
//
//   props.put("linger.ms", 5);      'linger.ms': 5,      config["linger.ms"] = 5      {linger.ms=5}
//
// Each entry also records how it was written, as a template such as `props.put(%k, %v);`, so that a fix can add a
// setting in the same style.
//
// The shape of an item is as long as its text, so a pattern can be matched against the shape, and the result cut from
// the text.

import { isKafkaKey } from '../../keys.ts'
import { type CodeKey, readCodeKey } from './names.ts'
import { type Bracket, type Item, MAX_HEAD } from './outline.ts'
import { evaluate, stringIn } from './values.ts'

export type CodeEntry = CodeKey & {
  /** The key as the code spells it, such as `ProducerConfig.LINGER_MS_CONFIG`. */
  readonly written: string
  /** Undefined if it is only known when the code runs. */
  readonly value: string | undefined
  readonly writtenValue: string
  readonly line: number
  /** The form of the entry, with `%k` for the key and `%v` for the value. */
  readonly template: string
  /** The offset in the text at which the template starts. */
  readonly start: number
  /** The item that builds the map or changes it. Undefined for entries that were pasted without their brackets. */
  readonly holder: Item | undefined
  /** `word`: the key has no quotes. `property`: it may be a property of a class of the .NET client. */
  readonly form?: 'word' | 'property'
}

/** The texts around a key and its value, such as `props.put(`, `, ` and `);`. */
type Spelling = { readonly prefix: string; readonly separator: string; readonly closing: string }

/** How an entry is written around its key and value, and where it stands. */
type Layout = Spelling & Pick<CodeEntry, 'start' | 'holder'>

/** The methods that take a key and a value, as a part of a regular expression. */
export const SETTER_NAMES =
  'put|putIfAbsent|setProperty|set|Set|SetKey|setdefault|insert|Add|TryAdd|option|config|with\\w{0,12}Property|property'
/** Matches `props.put`, `$conf->set` or `put` as a `receiver` and a `method`, or else `.put` as a `link` of a chain. */
const SETTER_CALL = new RegExp(
  `(?:^|[^\\w.])(?<receiver>[\\w.@]*?\\.|\\$?(?:\\w+->)+)?(?<method>${SETTER_NAMES})$|\\.(?<link>${SETTER_NAMES})$`,
)
/** Matches arguments after whose bracket another call follows, as in `key, value).put(`. */
const FOLLOWED_BY_CALL = /^[^)]*\)\s*\./
/** Matches what comes before the bracket of a pair: `Map.entry`, `Pair`, `new KeyValuePair<string, string>` or nothing. */
const PAIR_CALL = /(?:^|\s)((?:Map\.)?entry|Pair|(?:new )?KeyValuePair<[\w, ]+>|)$/
/** Matches `Map.of` or `mkMap`, whose arguments are read as keys and values in turn. */
const LIST_CALL = /Map\.(<[\w, ]+>)?of$|\bmkMap$/
/** Matches `: `, ` => `, ` -> ` or ` to ` after a key. */
const LITERAL_SEPARATOR = /(?<=[^\s:])(\s*(?:=>|->|:(?![:=]))\s*|\s+to\s+)/
/** Matches a key without quotes, such as `acks`, or `:acks` in Ruby. */
const BARE_WORD = /^:?[a-z_]\w*$/i
/** Matches `map[key] = `, also after a condition or an arrow. It captures the map, the key and the equals sign. */
const INDEXED_ASSIGNMENT = /^(?:(?:if ?\(.*\)|else|.* [-=]>) +)?([\w.@]*|\(\*\w+\))\[([^[\]]+)\]( *= *)(?!=)/d
/** Matches `config.LingerMs = `. It captures `config.`, which may be missing, the property and the equals sign. */
const PROPERTY_ASSIGNMENT = /^((?:\w+\.)*)([A-Z][a-z]\w*)(\s*=\s*)(?![=>])/
/** Matches `Acks.All`, and captures that and `Acks`. */
const DOTNET_ENUM = /^(?:Confluent\.Kafka\.)?((\w+)\.\w+)$/
/** Matches `linger.ms=5`. */
const PRINTED_ENTRY = /^([a-z]+\.[a-z.]+|acks|retries)=(.*)$/

/** Returns the entry that starts with this item, whether or not its key is Kafka's. */
export function findCodeEntry(item: Item): CodeEntry | undefined {
  return (
    readArgumentEntry(item) ??
    readIndexedEntry(item) ??
    readPropertyEntry(item) ??
    readPrintedEntry(item) ??
    readLiteralEntry(item)
  )
}

/** Reads `put(key, value)`, `Map.of(key, value, …)`, `entry(key, value)` or `{ key, value }`. The item is the key. */
function readArgumentEntry(item: Item): CodeEntry | undefined {
  const { text, bracket, position, line } = item
  // Keys and values take turns, so a key has an even position.
  if (!bracket || position % 2 !== 0) return undefined
  const valueItem = bracket.items[position + 1]
  if (!valueItem) return undefined
  const codeKey = readCodeKey(text)
  if (!codeKey) return undefined
  const layout = findArgumentLayout(item, valueItem, bracket)
  return layout && createEntry(codeKey, text, valueItem.text, line, layout)
}

/** Returns undefined if the two arguments are not a key and its value. */
function findArgumentLayout(keyItem: Item, valueItem: Item, bracket: Bracket): Layout | undefined {
  if (LIST_CALL.test(bracket.before))
    return { prefix: '', separator: ', ', closing: ',', start: keyItem.start, holder: bracket.owner }
  if (bracket.items.length !== 2 || bracket.sign === '[') return undefined
  return findSetterLayout(keyItem, bracket) ?? findPairLayout(valueItem, bracket)
}

/** Returns the layout of `props.put(key, value);`, or of `.put(key, value)` in a chain of calls. */
function findSetterLayout(keyItem: Item, { sign, before, owner, at }: Bracket): Layout | undefined {
  if (sign !== '(') return undefined
  const groups = SETTER_CALL.exec(before)?.groups
  if (!groups) return undefined
  const { receiver = '', method, link } = groups

  // In a chain of calls, a new setting is just one more `.put(…)`, without a variable or a semicolon.
  const fromKeyOn = owner.shape.slice(keyItem.start - owner.start)
  const isChained = link !== undefined || receiver === '.' || FOLLOWED_BY_CALL.test(fromKeyOn)
  const callee = isChained ? `.${method ?? link}` : `${receiver}${method}`
  const closing = isChained ? ')' : `)${semicolonAfter(owner)}`
  return { prefix: `${callee}(`, separator: ', ', closing, start: at - callee.length, holder: owner }
}

/** Returns the layout of `entry(key, value),` or `{ key, value },` inside the brackets of a map. */
function findPairLayout(valueItem: Item, { sign, before, owner }: Bracket): Layout | undefined {
  // The pattern must cover all the text before the bracket, or else the bracket belongs to some other call.
  const isPair = PAIR_CALL.exec(before)?.[1] === before
  if (!isPair || !owner.bracket) return undefined
  // `("linger.ms", "batch.size")` has the form of a pair too.
  const isListOfTwoKeys = isKafkaKey(readCodeKey(valueItem.text)?.key ?? '')
  if (isListOfTwoKeys) return undefined

  const place = { start: owner.start, holder: owner.bracket.owner }
  if (sign === '{') return { prefix: '{ ', separator: ', ', closing: ' },', ...place }
  return { prefix: `${before}(`, separator: ', ', closing: '),', ...place }
}

/** Reads `map[key] = value`, or `[key] = value` in an initializer. */
function readIndexedEntry(item: Item): CodeEntry | undefined {
  const { text, shape, bracket, line } = item
  const match = INDEXED_ASSIGNMENT.exec(shape.slice(0, MAX_HEAD))
  if (!match) return undefined
  const [upToValue, mapName, , equalsSign] = match
  const [, mapRange, keyRange] = match.indices ?? []
  if (!mapRange || !keyRange) return undefined
  const written = text.slice(...keyRange).trim()
  const codeKey = readCodeKey(written)
  if (!codeKey) return undefined

  const isInInitializer = mapName === ''
  return createEntry(codeKey, written, text.slice(upToValue.length), line, {
    prefix: `${mapName}[`,
    separator: `]${equalsSign}`,
    closing: isInInitializer ? ',' : semicolonAfter(item),
    start: item.start + mapRange[0],
    holder: isInInitializer ? bracket?.owner : item,
  })
}

/** Reads `SessionTimeoutMs = 6000` of the .NET client, in an initializer or with a variable before it. */
function readPropertyEntry(item: Item): CodeEntry | undefined {
  const { text, bracket, line, start } = item
  const match = PROPERTY_ASSIGNMENT.exec(text)
  if (!match) return undefined
  const [upToValue, prefix, property, separator] = match
  // In a subclass, `this.Acks` and `base.Acks` are the same as `Acks`.
  const hasVariable = !['', 'this.', 'base.'].includes(prefix)
  if (!hasVariable && bracket?.sign !== '{') return undefined

  const expression = text.slice(upToValue.length)
  const closing = hasVariable || item.ending === ';' ? ';' : ','
  const holder = hasVariable ? item : bracket?.owner
  const layout: Layout = { prefix, separator, closing, start, holder }
  const entry = createEntry({ key: property }, property, expression, line, layout)
  // The client's enums have the names of their properties, as in `Acks = Acks.All`.
  const [, enumMember, enumName] = DOTNET_ENUM.exec(expression) ?? []
  const value = enumName === property ? enumMember : entry.value
  return { ...entry, value, form: 'property' }
}

/** Reads an entry of `{acks=all, linger.ms=5}`, as Map.toString prints it. */
function readPrintedEntry({ text, bracket, line, start, ending }: Item): CodeEntry | undefined {
  const match = PRINTED_ENTRY.exec(text)
  if (!match || bracket?.sign !== '{') return undefined
  // In `if (x) { retries=3; }`, the braces are a block of code, and no printed map.
  const isStatement = ending === ';' || bracket.before.endsWith(')')
  if (isStatement) return undefined
  const [, key, value] = match
  return { key, written: key, value, writtenValue: value, line, start, template: '%k=%v,', holder: bracket.owner }
}

/** Reads `key: value`, `key => value`, `key -> value` or `key to value`. */
function readLiteralEntry({ text, shape, bracket, line, start }: Item): CodeEntry | undefined {
  const match = LITERAL_SEPARATOR.exec(shape)
  if (!match) return undefined
  // The arms of `when` and `switch` have arrows too.
  const isArm = bracket?.sign === '{' && /\b(when|switch|match)\b/.test(bracket.before)
  if (isArm) return undefined

  const [separator] = match
  const written = text.slice(0, match.index)
  const expression = text.slice(match.index + separator.length)
  const layout: Layout = { prefix: '', separator, closing: ',', start, holder: bracket?.owner }
  const codeKey = readCodeKey(written)
  if (codeKey) return createEntry(codeKey, written, expression, line, layout)

  if (!BARE_WORD.test(written)) return undefined
  // A comprehension of Python computes its keys, as in `{name: value for …}`.
  const [firstLine] = shape.split('\n', 1)
  if (firstLine.includes(' for ')) return undefined
  const entry = createEntry({ key: written.replace(':', '') }, written, expression, line, layout)
  return { ...entry, form: 'word' }
}

/** `written` and `expression` are the code of the key and of the value. */
function createEntry(codeKey: CodeKey, written: string, expression: string, line: number, layout: Layout): CodeEntry {
  const { prefix, separator, closing, start, holder } = layout
  const literal = stringIn(expression)
  const quote = literal?.quote ?? ''
  const template = `${prefix}%k${separator.replace(/\s+/g, ' ')}${quote}%v${quote}${closing}`
  const writtenValue = literal?.content ?? expression
  return { ...codeKey, line, start, holder, written, value: evaluate(expression), writtenValue, template }
}

const semicolonAfter = ({ ending }: Item): string => (ending === ';' ? ';' : '')
