// Recognizes the client library that reads a file. The first sign decides.

import { definitionOf } from '../../../base/kafka/librdkafka/definitions.ts'
import { strategies } from '../../../base/kafka/librdkafka/rules.ts'
import { ASSIGNOR_KEY } from '../../../base/kafka/settings/settings.ts'
import { configComponents } from '../../../base/kafka/verdicts/types.ts'
import { assumed, chosen, type Fact, guessed, type Library, type Syntax, shown } from './context.ts'
import { libraryUsedIn } from './imports.ts'
import { hasKey, isChecked, isJavaClientKey, isLibrdkafkaOnly, keyOfProperty } from './keys.ts'
import { splitName } from './librdkafka/names.ts'
import { lineNumberAt, type Pair, type Source } from './pair.ts'

/** The start of a file is enough to recognize its library. */
const MAX_LENGTH = 256_000
const MAX_PAIRS = 5000

const JVM_FILE = /\.(java|kts?|scala|sc|groovy|clj)$/i
const OTHER_FILE = /\.(py|go|[cm]?[jt]sx?|cs|rs|rb|php)$/i
const JVM_CODE =
  /\b(Producer|Consumer|AdminClient|CommonClient|Streams|Topic)Configs?\.[A-Z_]{4}|\.(put|setProperty)\("[a-z.]+",/
const JAVA_KEY =
  /(^|\.)(spring\.(kafka|cloud)|quarkus|mp\.messaging|akka|pekko)\.|^(SPRING|QUARKUS|MP_MESSAGING)_|sasl\.jaas\.config$/
const JAVA_CLASS = /^(org|io|com|kafka)(\.[a-z]\w*)+\.[A-Z]\w+/
const SERVER_KEY =
  /^((broker|node)\.id|process\.roles|log\.(dirs?|retention\.\w+)|(advertised\.)?listeners|zookeeper\.connect|connector\.class|key\.converter|application\.id)$/
const SCALA_KEY = /(^|\.)(producer\.type|serializer\.class)$/
const SHARED_WITH_SCALA = ['metadata.broker.list', 'request.required.acks', 'queue.buffering.max.ms']
/** Applications give these names to settings of their own, under a prefix such as `kafka.`. */
const COMMON_NAME = /^(sasl\.(username|password)|ssl\.|log\.)/

function javaSignIn({ options }: Source, pairs: readonly Pair[]): Fact<Library> | undefined {
  if (JVM_FILE.test(options.name ?? '')) return shown('java', 'The name of the file shows that it is code for the JVM.')
  const isClient = /^(producer|consumer|admin)$/.test(options.component ?? 'producer')
  if (!isClient || (options.framework ?? 'none') !== 'none' || /^[01]\./.test(options.kafka ?? ''))
    return assumed('java', 'Your options are those of Kafka’s own code.')
  const signs: readonly [string, (pair: Pair) => boolean][] = [
    ['is for a JVM application', ({ key }) => JAVA_KEY.test(key)],
    [
      'names a Java class',
      ({ key, value = '' }) => JAVA_CLASS.test(value.slice(0, 200)) && !/(id|topics?)$/i.test(key),
    ],
    [
      'is for Kafka itself',
      ({ key, deployment }) =>
        SERVER_KEY.test(key) || typeof deployment?.runs === 'object' || deployment?.framework !== undefined,
    ],
    ['is for the Scala producer', ({ key }) => SCALA_KEY.test(key)],
  ]
  for (const [says, test] of signs) {
    const pair = pairs.find(test)
    if (pair) return shown('java', `Line ${pair.line} ${says}.`)
  }
  return undefined
}

const isJavaOnly = (key: string): boolean => isJavaClientKey(key) && (!definitionOf(key) || key === 'max.poll.records')

/** A file can mix the names of both libraries. A lead of 2 names then decides, and anything less is a guess. */
function byNames(pairs: readonly Pair[]): Fact<Library> | undefined {
  const named = pairs.flatMap((pair) => {
    const { prefix, key } = splitName(pair) ?? {}
    const isLiteral = key && (pair.written.includes(key) || keyOfProperty(pair.written))
    return isLiteral || (key && /rdkafka/i.test(prefix ?? '')) ? [{ prefix, key, line: pair.line }] : []
  })
  const prefixed = named.find(({ prefix = '' }) => /rdkafka/i.test(prefix))
  if (prefixed) return shown('librdkafka', `Line ${prefixed.line} has a prefix that names librdkafka.`)
  const own = named.filter(({ prefix, key }) => isLibrdkafkaOnly(key) && !(prefix && COMMON_NAME.test(key)))
  const java = named.filter(({ key }) => isJavaOnly(key))
  const count = (list: typeof named): number => new Set(list.map(({ key }) => key)).size
  const lead = count(own) - count(java)
  if (own.length > 0 && lead >= 0) {
    const evidence = `Line ${own[0].line} sets ${own[0].key}, which only librdkafka has.`
    return (java.length === 0 || lead >= 2 ? shown : guessed)('librdkafka', evidence)
  }
  if (own.length > 0)
    return (lead <= -2 ? shown : guessed)(
      'java',
      `Line ${java[0].line} sets ${java[0].key}, a setting of the Java clients.`,
    )
  const old = java.length === 0 && named.find(({ key }) => SHARED_WITH_SCALA.includes(key))
  return old
    ? guessed('librdkafka', `Line ${old.line} sets ${old.key}, which librdkafka and the Scala producer have.`)
    : undefined
}

/** Names that librdkafka has together, and none of Kafka's current components. */
function byCombination(pairs: readonly Pair[]): Fact<Library> | undefined {
  const current = configComponents.filter((each) => !each.startsWith('old-'))
  const foreign = pairs.find(
    ({ key, within }) => within?.length && isChecked(key) && !current.some((each) => hasKey(each, key)),
  )
  if (!foreign || !pairs.every(({ key }) => definitionOf(key))) return undefined
  return guessed('librdkafka', `Line ${foreign.line} sets ${foreign.key}, which the Java clients do not have.`)
}

/** The Java consumer names an assignor by its class, and librdkafka by a word. */
function byAssignor(pairs: readonly Pair[]): Fact<Library> | undefined {
  const keys = pairs.map((pair) => splitName(pair)?.key ?? pair.key)
  const native = pairs.find(
    ({ value = '' }, n) =>
      keys[n] === ASSIGNOR_KEY && value.split(',').every((name) => strategies.includes(name.trim())),
  )
  return native && !keys.some(isJavaOnly)
    ? guessed('librdkafka', `Line ${native.line} names an assignor as only librdkafka does.`)
    : undefined
}

/** A member of a JSON object that was pasted without its braces. */
const JSON_MEMBER = /^\s*("[\w.]+"\s*:\s*("[^"]*"|-?[\d.]+|true|false),?\s*)?$/

function byLanguage({ text, options }: Source, pairs: readonly Pair[]): Fact<Library> | undefined {
  const property = pairs.find(({ written }) => keyOfProperty(written) === 'bootstrap.servers')
  if (property) return guessed('librdkafka', `Line ${property.line} has a name of the .NET client.`)
  if (OTHER_FILE.test(options.name ?? '') && pairs.length > 0)
    return guessed('librdkafka', 'The name of the file shows a language whose usual client is librdkafka.')
  if (text.split('\n').every((line) => JSON_MEMBER.test(line))) return undefined
  // Java, Kotlin and Scala have no map of the form `"key": value`.
  const entry = pairs.find(
    ({ format, written, template = '' }) => format === 'code' && (/%k\s*:/.test(template) || keyOfProperty(written)),
  )
  return entry && guessed('librdkafka', `Line ${entry.line} is code of a language whose usual client is librdkafka.`)
}

/** Undefined for a library that has no rules here. A note then names it. */
export function libraryOf(source: Source, allPairs: readonly Pair[], syntax: Syntax): Fact<Library> | undefined {
  const { options, note } = source
  if (options.library) return chosen(options.library)
  if (syntax === 'log') return shown('java', 'The text is the output of Kafka’s own code.')
  const text = source.text.slice(0, MAX_LENGTH)
  const pairs = allPairs.slice(0, MAX_PAIRS)
  // A few lines of code without a literal setting can look like properties.
  const mayBeCode = (syntax === 'code' || !pairs.some(splitName)) && !JVM_FILE.test(options.name ?? '')
  const use = mayBeCode ? libraryUsedIn(text) : undefined
  if (use?.family === 'other') {
    note(use.line, `This code uses ${use.name}. The check has no rules for that library.`, 'unread')
    return undefined
  }
  if (use) return shown(use.family, `Line ${use.line} ${use.kind === 'import' ? 'imports' : 'uses'} ${use.name}.`)
  const sparkAt = text.search(/\.format\(["']kafka["']\)/)
  if (sparkAt >= 0) return shown('java', `Line ${lineNumberAt(text, sparkAt)} uses the Kafka source or sink of Spark.`)
  const jvmAt = syntax === 'code' && !OTHER_FILE.test(options.name ?? '') ? text.search(JVM_CODE) : -1
  if (jvmAt >= 0) return shown('java', `Line ${lineNumberAt(text, jvmAt)} is code for the JVM.`)
  return (
    javaSignIn(source, pairs) ??
    byNames(pairs) ??
    byLanguage(source, pairs) ??
    byCombination(pairs) ??
    byAssignor(pairs) ??
    assumed('java', 'Nothing shows another library.')
  )
}
