// Decides who wrote a line of a log: which kind of process, and which client library.
//
// A line alone often does not show its library. For example, kafka-python and aiokafka have many errors in the same words.
// So the class `Writers` collects evidence from the whole text, such as a stack frame of aiokafka, and chooses at the end.
// A client is named by its id, such as `java`. Its marks are words that only its own lines have.

import { clientOf, clients } from '../messages.ts'
import type { KnownMessage, LoggingProcess } from '../types.ts'

/** Matches the prefixes, loggers and stack frames of a broker or a controller, such as `[RaftManager` or `kafka.server.KafkaApis`. */
const SERVER_NAME =
  /\[(?:RaftManager|Replica(?:Fetcher|Manager)|Controller\b|\w+ChannelManager|(?:Transaction|Group)Coordinator \w|GroupMetadataManager|SocketServer|KafkaApi|Partition \S+ broker=)|(?<![\w.])kafka\.(?:server|cluster|network|controller|log|coordinator\.\w+)\.[A-Z]|Invalid receive \(size = \d+ larger than/
/** Matches Java's `[Producer clientId=` or librdkafka's `#producer-1`, and captures the kind of client. */
const CLIENT_NAME = /\[(Producer|Consumer|AdminClient) (?:instanceId=[^,]*, )?clientId=|#(producer|consumer)-\d/
const PROCESS_NAME = new RegExp(`${CLIENT_NAME.source}|${SERVER_NAME.source}`, 'g')

/** Matches a line of a client's own logger, such as one with `NetworkClient` or `[thrd:main]`. */
const CLIENT_LOGGER =
  /NetworkClient\b(?!\.)|\[thrd:|\bclient\/(?:metadata|coordinator|brokers) |<(?:Broker|Kafka)Connection |unable to open connection to broker/
/** Matches `[Producer clientId=` or `.clients.producer.`, which a Java client has and a broker does not. */
const JAVA_CLIENT = /\[(?:Producer|Consumer|AdminClient) clientId=|\.clients\.(?:producer|consumer)\./
/** Matches the names of clients whose messages are not known here. They use many of the same words. */
const UNSUPPORTED_CLIENT = /kafka-node|ruby-kafka|pykafka|no-kafka|kafka-ts|\bErrno::E/i

/** Returns the kind of process that the last prefix, logger or stack frame up to `index` names, or else the first after it. */
export function processIn(text: string, index = 0): LoggingProcess | undefined {
  PROCESS_NAME.lastIndex = 0
  let match = PROCESS_NAME.exec(text)
  if (!match) return undefined
  let nextMatch = PROCESS_NAME.exec(text)
  while (nextMatch && nextMatch.index <= index) {
    match = nextMatch
    nextMatch = PROCESS_NAME.exec(text)
  }

  const clientKind = match[1] ?? match[2]
  if (clientKind === undefined) return 'server'
  return clientKind === 'AdminClient' ? 'admin' : (clientKind.toLowerCase() as LoggingProcess)
}

export class Writers {
  /** The clients whose marks some line has. */
  private readonly markedClients = new Set<string>()
  /** The clients that alone have one of the log's messages. */
  private readonly impliedClients = new Set<string>()
  /** The clients for which a line has the marks of their family, such as `dial tcp` for all clients in Go. */
  private readonly clientsOfMarkedFamilies = new Set<string>()
  private hasUnsupportedClient = false
  private hasJavaClient = false
  /** The text has lines of a client's own logger, and not only the error that the application got. */
  hasClientLog = false
  readonly versions: { [client: string]: string | undefined } = {}

  /** `chosenClient` is the client that the user has named. */
  constructor(private readonly chosenClient?: string) {}

  /** Collects the evidence in one line. */
  read(text: string): void {
    this.hasClientLog ||= CLIENT_LOGGER.test(text)
    this.hasUnsupportedClient ||= UNSUPPORTED_CLIENT.test(text)
    this.hasJavaClient ||= JAVA_CLIENT.test(text)
    for (const { id, marks, sharedMarks, version } of clients) {
      if (sharedMarks?.test(text)) this.clientsOfMarkedFamilies.add(id)
      if (!marks.test(text)) continue
      this.markedClients.add(id)
      this.versions[id] ??= version?.exec(text)?.[1]
    }
  }

  /** Takes a message that only one client can have written, as evidence of that client. */
  addOnly(message: KnownMessage): void {
    if (message.process !== 'server' && !hasCommonWords(message)) this.impliedClients.add(message.client)
  }

  /**
   * Returns those of the clients with this message that can have written it. The user's choice comes first, and then
   * the clients that the text names. Returns none if other software has the same words, and the text plainly is another
   * client's.
   */
  among(candidates: readonly string[], message: KnownMessage): readonly string[] {
    const chosenCandidates = candidates.filter((client) => client === this.chosenClient)
    if (chosenCandidates.length > 0) return chosenCandidates
    const namedCandidates = candidates.filter((client) => this.isNamed(client))
    if (namedCandidates.length > 0) return namedCandidates
    if (!hasCommonWords(message) || message.process === 'server') return candidates
    return this.showsRivalClient(candidates) ? [] : candidates
  }

  /** Returns whether the text shows that the client of a message, or one of its family, wrote it. */
  isShown(message: KnownMessage): boolean {
    if (this.isNamed(message.client)) return true
    return !this.hasUnsupportedClient && !hasCommonWords(message)
  }

  private isNamed(client: string): boolean {
    if (client === this.chosenClient || this.markedClients.has(client)) return true
    return this.impliedClients.has(client) && !this.hasUnsupportedClient
  }

  /** Returns whether the text names a client that is more likely to have written a line than the unnamed `candidates`. */
  private showsRivalClient(candidates: readonly string[]): boolean {
    // A broker's lines also have the marks of Java, and are often pasted with those of any client.
    const namedClients = clients.filter(({ id }) => (id === 'java' ? this.hasJavaClient : this.isNamed(id)))
    // The clients of a family have the same object as their `sharedMarks`.
    const markedFamilies = candidates
      .filter((client) => this.clientsOfMarkedFamilies.has(client))
      .map((client) => clientOf(client).sharedMarks)
    // If nothing points to the family of a candidate, any named client is a rival. Otherwise only one of that family
    // is.
    if (markedFamilies.length === 0) return namedClients.length > 0
    return namedClients.some(({ sharedMarks }) => markedFamilies.includes(sharedMarks))
  }
}

/** Returns whether other software can print the same words, so that a message alone does not show its client. */
function hasCommonWords({ isGeneric, client, source, keyword }: KnownMessage): boolean {
  // KafkaJS has copied the sentences of Kafka's class Errors, as other clients have.
  const isSentenceOfErrors = source === 'Errors' && !keyword.includes('Exception')
  return isGeneric === true || client === 'kafkajs' || isSentenceOfErrors
}
