// Divides a text at comments that name a component, such as `# producer`.
//
// People paste several files as one text. In this one, the two timeouts belong to different clients:
//
//   # producer
//   request.timeout.ms=10000
//   # consumer
//   request.timeout.ms=60000
//
// A single file has such comments too. A server.properties can have `# Topic` above num.partitions, and `# Controller`
// above its voters. So a comment counts only if the settings below it fit, and the parts of one server stay together.
// A producer.properties can have `# Broker` above its address and its request timeout. Kafka ignores that comment, so a
// text is not divided if its name, the chosen component or its keys show that it is the file of one client.
// The keys cannot show that if the comments name 2 different clients, because clients share many keys.

import { definitionOf } from '../../../base/kafka/librdkafka/definitions.ts'
import type { ConfigComponent } from '../../../base/kafka/verdicts/types.ts'
import { guessComponent } from './components.ts'
import { type Fact, type Library, shown } from './context.ts'
import { componentIn, hasKey, isJavaClientKey, isKafkaKey, isPartitionCount, isSecurityKey } from './keys.ts'
import type { Pair, Source } from './pair.ts'
import { wordsOf } from './products.ts'
import { MAX_GROUPS } from './settings.ts'
import { readPairs } from './syntax/detect.ts'
import { syntaxNamedBy } from './syntax/recognize.ts'

const HEADING =
  /^#[-#=*[ \t]{0,80}(?:kafka |the |my |our )?(producer|consumer|admin|topic|broker|controller|server(?=\.))s?(?:[ .](?:config(?:s|urations?)?|settings|properties|props|client|\d+))?(?::? ?\(.*\)|: ?[\w.-]+)?[-#=*\]: \t]*$/i

/** The reader of such a file takes the settings around these keys too. */
const FRAMEWORK_KEY =
  /^(spring|quarkus|micronaut|mp\.messaging|connector)\.|^(application\.id|clusters|key\.converter)$/

const MAX_LENGTH = 256_000

/** `[producer]`, `Producer:`, `$ cat producer.properties` and the line of `tail`, if a property follows. It captures the name. */
const OTHER_HEADING =
  /^(?:\[([\w .]{1,60})\]|([\w .]{1,60}):|\S{0,80}\$ cat (?:\S{0,200}\/)?([\w.]{1,60})|==> (?:\S{0,200}\/)?([\w.]{1,60}) <==) *$(?=(?:\n(?:[#;].*)?){1,40}^[a-z][\w.]* *=)/gm

/** Turns the other ways to name a part of a pasted text into comments. A file of another format has its own meaning for them. */
export function withHeadingsAsComments(text: string, name = ''): string {
  const syntax = syntaxNamedBy(name) ?? 'properties'
  if (text.length > MAX_LENGTH || syntax !== 'properties') return text
  return text.replace(OTHER_HEADING, (line, ...names: string[]) => {
    const comment = `# ${names.find(Boolean)}`
    return HEADING.test(comment) ? comment : line
  })
}

/** The lines from `line` to before `end`. */
type Heading = { readonly word: string; readonly line: number; readonly end: number }

/** A name such as `producer-and-consumer.txt` does not tell whose file it is. */
const namesOneComponent = (name = ''): boolean =>
  new Set([name, ...wordsOf(name)].flatMap((each) => componentIn(each) ?? [])).size === 1

function hasRepeatedKey(parts: readonly { readonly pairs: readonly Pair[] }[]): boolean {
  const keys = parts.flatMap(({ pairs }) => [...new Set(pairs.map(({ key }) => key))])
  return new Set(keys).size < keys.length
}

function headingsIn({ text, options }: Source): Heading[] {
  if (text.length > MAX_LENGTH || namesOneComponent(options.name)) return []
  const found = text.split('\n').flatMap((each, index) => {
    const word = HEADING.exec(each.slice(0, 200))?.[1].toLowerCase()
    return word ? { word, line: index + 1 } : []
  })
  return found.length > MAX_GROUPS ? [] : found.map((each, n) => ({ ...each, end: found[n + 1]?.line ?? Infinity }))
}

/** As `readPairs`, but each part of the text can have a syntax of its own. */
export function readParts(source: Source): ReturnType<typeof readPairs> {
  const headings = source.options.syntax ? [] : headingsIn(source)
  if (headings.length === 0) return readPairs(source)
  const lines = source.text.split('\n')
  const texts = [{ line: 0, end: headings[0].line }, ...headings].map(
    ({ line, end }) => '\n'.repeat(line) + lines.slice(line, end - 1).join('\n'),
  )
  const found = texts
    .map((text) => readPairs({ ...source, text, note: () => undefined }))
    .filter(({ pairs, syntax }) => pairs.length > 0 && syntax.basis !== 'default')
  const syntaxes = new Set(found.map(({ syntax }) => syntax.value))
  // A key cannot occur twice in one document of JSON or YAML.
  const areDocuments =
    syntaxes.has('json') || (syntaxes.has('yaml') && hasRepeatedKey(found) && !/^[ \t]+\S/m.test(source.text))
  const isInsideDocument = texts.slice(1).some((text) => /^\s/.test(/^[ \t]*[^#\s]/m.exec(text)?.[0] ?? ''))
  if (!(syntaxes.size > 1 || areDocuments) || (isInsideDocument && !syntaxes.has('log'))) return readPairs(source)
  const parts = texts.map((text) => (/^[ \t]*[^#\s]/m.test(text) ? readPairs({ ...source, text }) : undefined))
  const pairs = parts.flatMap((part, n) =>
    (part?.pairs ?? []).map((pair) =>
      pair.format === 'properties' || pair.format === 'environment'
        ? pair
        : { ...pair, scope: `${n} ${pair.scope}`, inherits: pair.inherits && `${n} ${pair.inherits}` },
    ),
  )
  return { pairs, keys: parts.flatMap((part) => part?.keys ?? []), syntax: found[0].syntax }
}

/** The settings of one component. `word` and `line` are those of its first comment. */
type Part = { readonly component: ConfigComponent; readonly word: string; readonly line: number; pairs: Pair[] }

/** Undefined if the settings fit neither the comment nor a broker. */
function componentOf(word: string, pairs: readonly Pair[], library: Library): ConfigComponent | undefined {
  const named = componentIn(word) ?? 'broker'
  if (library === 'librdkafka') return named === 'producer' || named === 'consumer' ? named : undefined
  const [own, ofBroker] = [named, 'broker' as const].map(
    (each) => pairs.filter(({ key }) => hasKey(each, key) || (each === 'topic' && key === 'partitions')).length,
  )
  return ofBroker > own ? 'broker' : own > 0 ? named : undefined
}

function isSameServer(first: Part, next: Part): boolean {
  const roles = [...first.pairs, ...next.pairs].find(({ key }) => key === 'process.roles')?.value
  const hasOneRole = /^\s*(broker|controller)\s*$/.test(roles ?? '')
  const areBothRoles = [first.word, next.word].sort().join() === 'broker,controller'
  return !(hasOneRole && areBothRoles) && !next.pairs.some(({ key }) => first.pairs.some((pair) => pair.key === key))
}

const CLIENTS: readonly ConfigComponent[] = ['producer', 'consumer', 'admin']

function fitsAll(component: ConfigComponent, pairs: readonly Pair[], library: Library): boolean {
  return pairs.every(({ key }) =>
    library === 'java'
      ? hasKey(component, key) || isSecurityKey(key)
      : (definitionOf(key)?.client ?? component) === component,
  )
}

/** `plain` has all settings of the text, and `parts` what its comments would make of them. */
function isFileOfOneClient(plain: readonly Pair[], parts: readonly Part[], library: Library): boolean {
  const named = CLIENTS.filter((client) => parts.some(({ component }) => component === client))
  if (named.length > 1) return false
  const placed = new Set(parts.flatMap(({ pairs }) => pairs))
  const rest = plain.filter((pair) => !placed.has(pair))
  const isNamedAsWhole = parts.length === 1 && rest.length === 0 && fitsAll(parts[0].component, plain, library)
  const hasOneSyntax = plain.every(({ scope }) => scope === plain[0].scope)
  if (isNamedAsWhole || !hasOneSyntax || hasRepeatedKey([{ pairs: rest }, ...parts])) return false
  // A file can also be for all clients of an application.
  if (named.length === 0 && plain.every(({ key }) => isJavaClientKey(key))) return true
  return CLIENTS.some((client) => fitsAll(client, plain, library))
}

/** The parts that count. In the file of one client, a comment can only say which client that is. */
function confirmedParts({ options, note }: Source, plain: Pair[], parts: Part[], library: Library): Part[] {
  const chosen = options.component
  if (chosen)
    return parts.some(({ component }) => component === chosen) && !fitsAll(chosen, plain, library) ? parts : []
  if (!isFileOfOneClient(plain, parts, library)) return parts
  const clients = parts.filter(({ component }) => CLIENTS.includes(component))
  const owner = clients.find(({ component }) => fitsAll(component, plain, library))
  const other = clients.find(({ component }) => component !== owner?.component)
  if (other)
    note(
      other.line,
      'This comment does not divide the text, because all settings fit 1 client. To divide it, repeat bootstrap.servers in each part.',
    )
  return owner ? [{ ...owner, pairs: plain }] : []
}

/**
 * The settings below comments such as `# topic` that a client of librdkafka does not get. That library has settings for
 * topics and brokers too, so a part needs a key that only a server has. A key that both have, such as message.max.bytes,
 * stays with the client if the part has other keys of the client.
 */
export function serverPairsIn(source: Source, pairs: readonly Pair[]): Set<Pair> {
  const isOfServer = ({ key }: Pair): boolean => hasKey('broker', key) || hasKey('topic', key) || isPartitionCount(key)
  const isOfClient = ({ key }: Pair): boolean => definitionOf(key) !== undefined || isJavaClientKey(key)
  const headings = source.options.component ? [] : headingsIn(source)
  return new Set(
    headings.flatMap(({ word, line, end }) => {
      if (CLIENTS.some((client) => client === word)) return []
      const own = pairs.filter((pair) => pair.line > line && pair.line < end && isPlain(pair))
      const rest = own.filter((pair) => !isOfClient(pair))
      if (!rest.some(isOfServer)) return []
      return own.filter(isOfClient).every(isOfServer) ? own : rest
    }),
  )
}

const isPlain = ({ scope, component, deployment }: Pair): boolean => !component && !deployment && /^[\d ]*$/.test(scope)

/** Gives each of Kafka's plain settings the component that the comment above it names. */
export function withHeadings(source: Source, pairs: readonly Pair[], library: Library): readonly Pair[] {
  const headings = headingsIn(source)
  if (headings.length === 0) return pairs
  const plain = pairs
    .filter(isPlain)
    .filter(({ key }) => (library === 'java' ? isKafkaKey(key) || isPartitionCount(key) : definitionOf(key)))
  const found: Part[] = []
  const first = plain.filter(({ line }) => line < headings[0].line)
  if (library === 'java' && first.length > 0 && guessComponent(first).value === 'broker')
    found.push({ component: 'broker', word: '', line: headings[0].line, pairs: first })
  for (const { word, line, end } of headings) {
    const own = plain.filter((pair) => pair.line > line && pair.line < end)
    const component = own.length > 0 && componentOf(word, own, library)
    if (!component) continue
    const part = { component, word, line, pairs: own }
    const server = component === 'broker' && found.findLast((each) => each.component === 'broker')
    if (server && isSameServer(server, part)) server.pairs.push(...own)
    else found.push(part)
  }
  const parts = confirmedParts(source, plain, found, library)
  if (parts.length === 0) return pairs
  const hasFramework = pairs.some(({ key }) => FRAMEWORK_KEY.test(key))
  const placed = new Map<Pair, Pair>()
  for (const part of parts) {
    const { component, line } = part
    const runs: Fact<ConfigComponent> = shown(component, `The comment in line ${line} names it.`)
    // The first client of a kind stays with the settings above all comments, which the clients share.
    const isSeparate =
      parts.find((each) => each.component === component) !== part ||
      (hasFramework && (component === 'broker' || component === 'topic'))
    for (const pair of part.pairs)
      placed.set(pair, {
        ...pair,
        component,
        ...(isSeparate && { scope: `${component} ${line}`, deployment: { runs } }),
      })
  }
  return pairs.map((pair) => placed.get(pair) ?? pair)
}
