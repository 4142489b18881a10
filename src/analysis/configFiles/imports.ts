// Finds the client library that source code imports or calls.

type Import = { readonly name: string; readonly line: number }

/** The start of a line that imports something in Python, Go, JavaScript, C#, Rust, Ruby, PHP or C. */
const IMPORT =
  /^\s*((global |pub )?(import|from|using|use|require|extern crate|#include|gem)\b|([\w.]+ +)?"[\w./-]+"\s*$|\} from\b)|\b(require|import)\(/
const COMMENT = /^\s*(\/\/|\/?\*|#(?!include))/
const LINE_LENGTH = 300

/** A name, what an import of it contains, and what else only its code has. */
type Sign = readonly [name: string, imported: RegExp, called?: RegExp]

const LIBRDKAFKA: readonly Sign[] = [
  ['confluent_kafka', /\bconfluent_kafka\b/],
  ['confluent-kafka-go', /confluent-kafka-go/, /\bkafka\.ConfigMap\b/],
  ['Confluent.Kafka', /\bConfluent\.Kafka\b/, /\bConfluent\.Kafka\.|\b(Producer|Consumer)Builder<\w+, ?\w+>\(\w/],
  ['node-rdkafka', /node-rdkafka/],
  ['kafka-javascript', /@confluentinc\/kafka-javascript/],
  ['rdkafka', /rdkafka/i, /\b(rdkafka|RdKafka|Rdkafka)(::|\\)|\brd_kafka_conf_set\(/],
]

const OTHERS: readonly Sign[] = [
  ['Sarama', /\/sarama\b/, /\bsarama\.(NewConfig|Config)\b/],
  ['franz-go', /\/franz-go\b/, /\bkgo\.(NewClient|SeedBrokers)\(/],
  ['segmentio/kafka-go', /segmentio\/kafka-go/, /\bkafka\.(ReaderConfig|WriterConfig|Writer)\{/],
  ['KafkaJS', /["']kafkajs["']/, /\bTransport\.KAFKA\b|^\s*(const|let|var) \w+ = new Kafka\(\{/],
  ['kafka-node', /["']kafka-node["']/],
  ['Platformatic Kafka', /@platformatic\/kafka/],
  ['aiokafka', /\baiokafka\b/, /\bAIOKafka(Producer|Consumer)\(/],
  ['PyKafka', /\bpykafka\b/],
  ['Faust', /^\s*(from|import) faust\b/],
  [
    'kafka-python',
    /^\s*(from kafka(\.[\w.]+)? import|import kafka\s*$)/,
    /\bKafka(Producer|Consumer)\(.*\bbootstrap_servers=/,
  ],
  ['ruby-kafka', /require ["'](ruby-)?kafka["']/],
  ['kafka-rust', /\buse kafka::(producer|consumer|client)/],
  ['rskafka', /\brskafka\b/],
]

/** Spark and Flink pass the settings of a Python program to the Java clients. */
const JVM: readonly Sign[] = [
  ['Kafka’s Java classes', /\borg\.apache\.kafka\b/],
  ['PySpark', /\bpyspark\b/],
  ['PyFlink', /\bpyflink\b/],
  ['Apache Beam', /\bapache_beam\b/],
]

function firstOf(signs: readonly Sign[], lines: readonly string[], kind: 'import' | 'call'): Import | undefined {
  for (const [name, imported, called] of signs) {
    const index = lines.findIndex((line) =>
      kind === 'call' ? called?.test(line) : imported.test(line) && IMPORT.test(line),
    )
    if (index >= 0) return { name, line: index + 1 }
  }
  return undefined
}

type Use = Import & { readonly family: 'librdkafka' | 'java' | 'other'; readonly kind: 'import' | 'call' }

/** An import wins over a call, and librdkafka over other libraries. Comments do not count. */
export function libraryUsedIn(text: string): Use | undefined {
  const lines = text.split('\n').map((line) => (COMMENT.test(line) ? '' : line.slice(0, LINE_LENGTH)))
  const families = [
    ['librdkafka', LIBRDKAFKA],
    ['other', OTHERS],
    ['java', JVM],
  ] as const
  for (const kind of ['import', 'call'] as const)
    for (const [family, signs] of families) {
      const found = firstOf(signs, lines, kind)
      if (found) return { ...found, family, kind }
    }
  return undefined
}
