// Recognizes the client library that reads a file: Kafka's own Java code, or librdkafka, on which many clients for other
// languages build. The two have different settings and defaults, so the check needs to know.
//
// The signs are tried from the strongest to the weakest, and the first one decides. For example, `import
// confluent_kafka` shows librdkafka, while the file name `app.py` only suggests it.
//
// Each `detect…` and `guess…` step returns undefined if it sees no sign.

import { definitionOf } from '../../base/kafka/librdkafka/definitions.ts'
import { strategies } from '../../base/kafka/librdkafka/rules.ts'
import { ASSIGNOR_KEY } from '../../base/kafka/settings/settings.ts'
import { configComponents } from '../../base/kafka/verdicts/types.ts'
import { assumed, chosen, type Fact, guessed, type Library, type Syntax, shown } from './context.ts'
import { libraryUsedIn } from './imports.ts'
import { findKeyOfDotnetProperty, hasKey, isChecked, isJavaClientKey, isLibrdkafkaOnly } from './keys.ts'
import { splitName } from './librdkafka/names.ts'
import { lineNumberAt, type Pair, type Source } from './pair.ts'

/** A line that sets `key`, after a `prefix` such as `kafka.producer.`. */
type Setting = { readonly prefix: string; readonly key: string; readonly line: number }

/** The start of a file is enough to recognize its library. */
const MAX_TEXT_LENGTH = 256_000
const MAX_PAIRS = 5000
const MAX_CLASS_NAME_LENGTH = 200
/** A file can mix the names of both libraries. A lead of this many names then decides, and anything less is a guess. */
const DECISIVE_LEAD = 2

const JVM_FILE = /\.(java|kts?|scala|sc|groovy|clj)$/i
const NON_JVM_FILE = /\.(py|go|[cm]?[jt]sx?|cs|rs|rb|php)$/i
/** Matches `ProducerConfig.ACKS_CONFIG` or `props.put("acks",`. */
const JVM_CODE =
  /\b(Producer|Consumer|AdminClient|CommonClient|Streams|Topic)Configs?\.[A-Z_]{4}|\.(put|setProperty)\("[a-z.]+",/
/** Matches `spring.kafka.producer.acks`, `QUARKUS_PROFILE` or `sasl.jaas.config`. */
const JVM_APPLICATION_KEY =
  /(^|\.)(spring\.(kafka|cloud)|quarkus|mp\.messaging|akka|pekko)\.|^(SPRING|QUARKUS|MP_MESSAGING)_|sasl\.jaas\.config$/
/** Matches `org.apache.kafka.common.serialization.StringSerializer`. */
const JAVA_CLASS = /^(org|io|com|kafka)(\.[a-z]\w*)+\.[A-Z]\w+/
/** Matches the keys of a broker, of Kafka Connect and of Kafka Streams. */
const KEY_OF_KAFKA_ITSELF =
  /^((broker|node)\.id|process\.roles|log\.(dirs?|retention\.\w+)|(advertised\.)?listeners|zookeeper\.connect|connector\.class|key\.converter|application\.id)$/
const SCALA_PRODUCER_KEY = /(^|\.)(producer\.type|serializer\.class)$/
const KEYS_SHARED_WITH_SCALA = ['metadata.broker.list', 'request.required.acks', 'queue.buffering.max.ms']
/** Applications give these names to settings of their own, under a prefix such as `kafka.`. */
const COMMON_NAME = /^(sasl\.(username|password)|ssl\.|log\.)/
/** Matches an empty line, or a member such as `"acks": "all",` of a JSON object that was pasted without its braces. */
const JSON_MEMBER = /^\s*("[\w.]+"\s*:\s*("[^"]*"|-?[\d.]+|true|false),?\s*)?$/

/** Returns the library, or undefined for one that has no rules here. A note then names it. */
export function detectLibrary(source: Source, allPairs: readonly Pair[], syntax: Syntax): Fact<Library> | undefined {
  const { options, note } = source
  if (options.library) return chosen(options.library)
  if (syntax === 'log') return shown('java', 'The text is the output of Kafka’s own code.')
  const fileName = options.name ?? ''
  const text = source.text.slice(0, MAX_TEXT_LENGTH)
  const pairs = allPairs.slice(0, MAX_PAIRS)

  // Imports are the strongest sign. A few lines of code without a literal setting can look like properties, so a text
  // without any known key is searched for imports too.
  const mayBeCode = syntax === 'code' || !pairs.some(splitName)
  const usage = mayBeCode && !JVM_FILE.test(fileName) ? libraryUsedIn(text) : undefined
  if (usage?.family === 'other') {
    note(
      usage.line,
      `This code uses ${usage.name}. The check has no rules for that library, but only for the Java client and for clients that are built on librdkafka. You can still check or review the files of your brokers and topics, and diagnose an error message of your client.`,
      'unread',
    )
    return undefined
  }
  if (usage) {
    const verb = usage.kind === 'import' ? 'imports' : 'uses'
    return shown(usage.family, `Line ${usage.line} ${verb} ${usage.name}.`)
  }
  return (
    detectJavaByCode(text, syntax, fileName) ??
    detectJavaByOptions(source) ??
    detectJavaByPairs(pairs) ??
    detectByExclusiveKeys(pairs) ??
    guessByLanguage(source.text, fileName, pairs) ??
    guessByCombination(pairs) ??
    guessByAssignor(pairs) ??
    assumed('java', 'The file has no sign of another library.')
  )
}

function detectJavaByCode(text: string, syntax: Syntax, fileName: string): Fact<Library> | undefined {
  const sparkOffset = text.search(/\.format\(["']kafka["']\)/)
  if (sparkOffset >= 0)
    return shown('java', `Line ${lineNumberAt(text, sparkOffset)} uses the Kafka source or sink of Spark.`)
  if (syntax === 'code' && !NON_JVM_FILE.test(fileName)) {
    const codeOffset = text.search(JVM_CODE)
    if (codeOffset >= 0) return shown('java', `Line ${lineNumberAt(text, codeOffset)} is code for the JVM.`)
  }
  if (JVM_FILE.test(fileName)) return shown('java', 'The name of the file shows that it is code for the JVM.')
  return undefined
}

/**
 * Assumes Java if the user has chosen a component that is no current client, a framework, or a release before Kafka
 * 2.0.
 */
function detectJavaByOptions({ options }: Source): Fact<Library> | undefined {
  const mayBeClient = /^(producer|consumer|admin)$/.test(options.component ?? 'producer')
  const hasFramework = (options.framework ?? 'none') !== 'none'
  const isBeforeKafka2 = /^[01]\./.test(options.kafka ?? '')
  if (mayBeClient && !hasFramework && !isBeforeKafka2) return undefined
  return assumed('java', 'Your options are those of Kafka’s own code.')
}

function detectJavaByPairs(pairs: readonly Pair[]): Fact<Library> | undefined {
  const applicationPair = pairs.find(({ key }) => JVM_APPLICATION_KEY.test(key))
  if (applicationPair) return shown('java', `Line ${applicationPair.line} is for a JVM application.`)
  const classPair = pairs.find(namesJavaClass)
  if (classPair) return shown('java', `Line ${classPair.line} names a Java class.`)
  const kafkaPair = pairs.find(isForKafkaItself)
  if (kafkaPair) return shown('java', `Line ${kafkaPair.line} is for Kafka itself.`)
  const scalaPair = pairs.find(({ key }) => SCALA_PRODUCER_KEY.test(key))
  if (scalaPair) return shown('java', `Line ${scalaPair.line} is for the Scala producer.`)
  return undefined
}

function namesJavaClass({ key, value = '' }: Pair): boolean {
  // The name of a group or a topic can look like a class.
  return JAVA_CLASS.test(value.slice(0, MAX_CLASS_NAME_LENGTH)) && !/(id|topics?)$/i.test(key)
}

function isForKafkaItself({ key, deployment }: Pair): boolean {
  // `runs` is an object if the pair's container or resource starts a component of Kafka, and not just an application.
  const isInDeployedComponent = typeof deployment?.runs === 'object' || deployment?.framework !== undefined
  return isInDeployedComponent || KEY_OF_KAFKA_ITSELF.test(key)
}

/** Returns the library of which the file has more keys that the other one lacks. Java's keys alone decide nothing here. */
function detectByExclusiveKeys(pairs: readonly Pair[]): Fact<Library> | undefined {
  const settings = pairs.map(toLiteralSetting).filter((setting) => setting !== undefined)
  const prefixed = settings.find(({ prefix }) => /rdkafka/i.test(prefix))
  if (prefixed) return shown('librdkafka', `Line ${prefixed.line} has a prefix that names librdkafka.`)

  const librdkafkaSettings = settings.filter(showsLibrdkafka)
  const javaSettings = settings.filter(({ key }) => isJavaOnly(key))
  if (librdkafkaSettings.length > 0) return weighSettings(librdkafkaSettings, javaSettings)
  // With only Java's keys, the later steps still get their turn, since a Python file can have such a key by mistake.
  if (javaSettings.length > 0) return undefined
  // The old Scala producer has these keys too, but a key that only it has would already have shown Java.
  const shared = settings.find(({ key }) => KEYS_SHARED_WITH_SCALA.includes(key))
  if (!shared) return undefined
  return guessed('librdkafka', `Line ${shared.line} sets ${shared.key}, which librdkafka and the Scala producer have.`)
}

/** Returns the setting of a pair if the file spells it as a library does, or has it under a prefix such as `RDKAFKA_`. */
function toLiteralSetting(pair: Pair): Setting | undefined {
  const name = splitName(pair)
  if (!name) return undefined
  const isLiteral = pair.written.includes(name.key) || findKeyOfDotnetProperty(pair.written) !== undefined
  return isLiteral || /rdkafka/i.test(name.prefix) ? { ...name, line: pair.line } : undefined
}

function showsLibrdkafka({ prefix, key }: Setting): boolean {
  const mayBeOfApplication = prefix !== '' && COMMON_NAME.test(key)
  return isLibrdkafkaOnly(key) && !mayBeOfApplication
}

/** librdkafka knows the name max.poll.records too, but it counts as a sign of Java. */
function isJavaOnly(key: string): boolean {
  return isJavaClientKey(key) && (!definitionOf(key) || key === 'max.poll.records')
}

/** Returns the library with more different keys, or librdkafka in a tie. `librdkafkaSettings` is not empty. */
function weighSettings(librdkafkaSettings: readonly Setting[], javaSettings: readonly Setting[]): Fact<Library> {
  const countKeys = (settings: readonly Setting[]): number => new Set(settings.map(({ key }) => key)).size
  const librdkafkaLead = countKeys(librdkafkaSettings) - countKeys(javaSettings)
  const isCertain = javaSettings.length === 0 || Math.abs(librdkafkaLead) >= DECISIVE_LEAD
  const createFact = isCertain ? shown : guessed
  if (librdkafkaLead >= 0) {
    const [{ line, key }] = librdkafkaSettings
    return createFact('librdkafka', `Line ${line} sets ${key}, which only librdkafka has.`)
  }
  const [{ line, key }] = javaSettings
  return createFact('java', `Line ${line} sets ${key}, a setting of the Java clients.`)
}

/** Guesses librdkafka if the file seems to be in a language such as Python, Go or C#. */
function guessByLanguage(text: string, fileName: string, pairs: readonly Pair[]): Fact<Library> | undefined {
  const dotnetAddress = pairs.find(({ written }) => findKeyOfDotnetProperty(written) === 'bootstrap.servers')
  if (dotnetAddress) return guessed('librdkafka', `Line ${dotnetAddress.line} has a name of the .NET client.`)
  if (NON_JVM_FILE.test(fileName) && pairs.length > 0)
    return guessed('librdkafka', 'The name of the file shows a language whose usual client is librdkafka.')
  // Lines such as `"acks": "all",` look like a map in Python, but may be JSON for any library.
  const isPastedJson = text.split('\n').every((lineText) => JSON_MEMBER.test(lineText))
  if (isPastedJson) return undefined
  const codePair = pairs.find(isCodeOutsideJvm)
  if (!codePair) return undefined
  return guessed('librdkafka', `Line ${codePair.line} is code of a language whose usual client is librdkafka.`)
}

/** Java, Kotlin and Scala have no map of the form `"key": value`. In the template of a line, `%k` stands for its key. */
function isCodeOutsideJvm({ format, written, template = '' }: Pair): boolean {
  if (format !== 'code') return false
  return /%k\s*:/.test(template) || findKeyOfDotnetProperty(written) !== undefined
}

/**
 * Guesses librdkafka if it knows every key of the file, and a nested key is one that among Kafka's own components only
 * the old Scala clients have. Those clients are the less likely reader.
 */
function guessByCombination(pairs: readonly Pair[]): Fact<Library> | undefined {
  const currentComponents = configComponents.filter((component) => !component.startsWith('old-'))
  const isOutdated = (key: string): boolean =>
    isChecked(key) && !currentComponents.some((component) => hasKey(component, key))
  const outdatedPair = pairs.find(({ key, within = [] }) => within.length > 0 && isOutdated(key))
  if (!outdatedPair || !pairs.every(({ key }) => definitionOf(key))) return undefined
  const { line, key } = outdatedPair
  return guessed('librdkafka', `Line ${line} sets ${key}, which the Java clients do not have.`)
}

/** The Java consumer names an assignor by its class, and librdkafka by a word such as `roundrobin`. */
function guessByAssignor(pairs: readonly Pair[]): Fact<Library> | undefined {
  const settings = pairs.map((pair) => ({ key: splitName(pair)?.key ?? pair.key, value: pair.value, line: pair.line }))
  const areWords = (list: string): boolean => list.split(',').every((name) => strategies.includes(name.trim()))
  const assignor = settings.find(({ key, value = '' }) => key === ASSIGNOR_KEY && areWords(value))
  if (!assignor || settings.some(({ key }) => isJavaOnly(key))) return undefined
  return guessed('librdkafka', `Line ${assignor.line} names an assignor as only librdkafka does.`)
}
