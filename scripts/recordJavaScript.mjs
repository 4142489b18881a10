// Records the settings that the promise API of Confluent's JavaScript client hands to librdkafka, for generated programs.
// The client's own code runs, with a stub in place of its native library.
//
//   npm pack @confluentinc/kafka-javascript@1.11.1 && tar xzf confluentinc-*.tgz
//   node scripts/recordJavaScript.mjs package

import { writeFileSync } from 'node:fs'
import Module, { createRequire } from 'node:module'
import { join, resolve } from 'node:path'
import { gzipSync } from 'node:zlib'
import { root } from './sources.mjs'

const PROGRAM_COUNT = 300

/** @typedef {{ [name: string]: string[] }} Choices The expressions to choose from, by property. */

/** @type {{ [client: string]: Choices }} */
const OPTIONS = {
  common: {
    clientId: ["'orders'"],
    requestTimeout: ['100', '25000', 'TIMEOUT', '2 * 60_000'],
    enforceRequestTimeout: ['true', 'false'],
    connectionTimeout: ['200', '3000'],
    authenticationTimeout: ['300', '20000'],
    retry: ['{ retries: 0 }', '{ initialRetryTime: 100, retries: 8 }', '{ maxRetryTime: 2000 }'],
  },
  producer: {
    acks: ['0', '1', '-1'],
    timeout: ['5000', 'TIMEOUT'],
    idempotent: ['true', 'false'],
    maxInFlightRequests: ['1', '10'],
    transactionTimeout: ['10000', '90000'],
    transactionalId: ["'payments'"],
    compression: ['CompressionTypes.GZIP', "'lz4'"],
    metadataMaxAge: ['60000'],
    allowAutoTopicCreation: ['false'],
  },
  consumer: {
    sessionTimeout: ['6000', '60000', 'TIMEOUT'],
    heartbeatInterval: ['1000', '20000'],
    rebalanceTimeout: ['10000', '60000'],
    partitionAssigners: ['[PartitionAssigners.cooperativeSticky]', "['range', PartitionAssigners.roundRobin]"],
    autoCommit: ['true', 'false'],
    autoCommitInterval: ['0', '1000'],
    fromBeginning: ['true', 'false'],
    readUncommitted: ['true', 'false'],
    maxWaitTimeInMs: ['100', '40000'],
    minBytes: ['1024'],
    maxBytes: ['2000000'],
    maxBytesPerPartition: ['500000'],
    maxInFlightRequests: ['1'],
    metadataMaxAge: ['60000'],
    allowAutoTopicCreation: ['false'],
    rackId: ["'a'"],
  },
  admin: {},
}

/** @type {{ [client: string]: Choices }} */
const SETTINGS = {
  common: { "'socket.timeout.ms'": ['45000'], "'reconnect.backoff.ms'": ['50'] },
  producer: {
    "'linger.ms'": ['5'],
    "'message.timeout.ms'": ['8000', '120000'],
    acks: ['1', '-1'],
    "'message.send.max.retries'": ['2'],
    "'enable.idempotence'": ['true'],
    "'transaction.timeout.ms'": ['20000'],
    "'socket.timeout.ms'": ['10000'],
  },
  consumer: {
    "'max.poll.interval.ms'": ['20000', '90000'],
    "'session.timeout.ms'": ['10000'],
    "'enable.auto.commit'": ['false'],
    "'group.protocol'": ["'consumer'", "'classic'"],
    "'max.partition.fetch.bytes'": ['700000'],
  },
  admin: {},
}

let seed = 1
/** Returns the next number of the Park-Miller generator, between 0 and 1. */
function random() {
  seed = (seed * 48_271) % 2_147_483_647
  return seed / 2_147_483_647
}

/** @type {<T>(items: T[]) => T} */
const pick = (items) => items[Math.floor(random() * items.length)]

/** @type {(choices: Choices) => string[]} */
const pickProperties = (choices) =>
  Object.entries(choices)
    .filter(() => random() < 0.25)
    .map(([name, values]) => `${name}: ${pick(values)}`)

/** Returns a program that creates one client of some kinds. Its objects are in place, in constants, or spread. */
function generateProgram() {
  const lines = [
    "const { Kafka, CompressionTypes, PartitionAssigners } = require('@confluentinc/kafka-javascript').KafkaJS",
    'const TIMEOUT = 15000',
    "const groupId = 'billing'",
  ]
  /** @type {(properties: string[]) => string} */
  function writeObject(properties) {
    const indented = properties.map((property) => `${property.replace(/^/gm, '  ')},\n`)
    const literal = random() < 0.3 ? `{ ${properties.join(', ')} }` : `{\n${indented.join('')}}`
    if (random() < 0.7) return literal
    const name = `part${lines.length}`
    lines.push(`const ${name} = ${literal}`)
    return pick([name, `{ ...${name} }`])
  }
  /** @type {(client: string, options: string[], settings: string[]) => string} */
  function writeArgument(client, options, settings) {
    const hasBlock = random() < 0.7
    const shared = client === 'common' || random() < 0.8 ? {} : OPTIONS.common
    const block = hasBlock
      ? [`kafkaJS: ${writeObject([...options, ...pickProperties({ ...shared, ...OPTIONS[client] })])}`]
      : []
    const properties = [...block, ...(hasBlock ? [] : settings), ...pickProperties(SETTINGS[client])]
    return properties.length > 0 ? writeObject(pick([properties, properties.toReversed()])) : ''
  }

  const common = writeArgument('common', ["brokers: ['a:9092', 'b:9092']"], ["'bootstrap.servers': 'a:9092,b:9092'"])
  lines.push(`const kafka = new Kafka(${common})`)
  for (const client of pick([['producer'], ['consumer'], ['producer', 'consumer'], ['admin', 'consumer']])) {
    const isConsumer = client === 'consumer'
    const argument = writeArgument(client, isConsumer ? ['groupId'] : [], isConsumer ? ["'group.id': groupId"] : [])
    lines.push(`const ${client} = kafka.${client}(${argument})`)
  }
  return `${lines.join('\n')}\n`
}

/** Ends the start of a client as soon as the native library gets its settings. */
class NativeClient {
  /** @param {object} settings */
  constructor(settings) {
    NativeClient.settings = Object.entries(settings).filter(([key]) => !/_cb$|^client\.software\./.test(key))
    throw new Error('The stub does not connect.')
  }
  /** @type {[string, unknown][] | undefined} */
  static settings
}

/** @type {any} */
const loader = Module
const load = loader._load
const native = {
  Producer: NativeClient,
  KafkaConsumer: NativeClient,
  AdminClient: NativeClient,
  errorCodes: {},
  topic: {},
  features: () => '',
}
loader._load = (/** @type {string} */ name, /** @type {unknown[]} */ ...rest) =>
  name === 'bindings' ? () => native : load(name, ...rest)
const KafkaJS = createRequire(import.meta.url)(resolve(process.argv[2], 'lib/kafkajs'))

const cases = []
while (cases.length < PROGRAM_COUNT) {
  const program = generateProgram()
  const names = program.match(/(?<=kafka\.)\w+/g)
  const clients = new Function('require', `${program}return { ${names} }`)(() => ({ KafkaJS }))
  /** @type {{ [client: string]: unknown }} */
  const passed = {}
  for (const [name, client] of Object.entries(clients)) {
    NativeClient.settings = undefined
    const error = await client.connect().catch((/** @type {Error} */ { message }) => message)
    passed[name] = NativeClient.settings ?? error
  }
  cases.push(`${JSON.stringify({ id: cases.length, program, passed })}\n`)
}
writeFileSync(join(root, 'test', 'golden', 'javascript-client.jsonl.gz'), gzipSync(cases.join('')))
