// Errors that a broker sends, or that all clients have in some form. Each is written down once, and becomes a message
// of each client. The rest of the line then shows who wrote it, as for any other message.

import type { CauseId } from '../causes.ts'
import type { KnownMessage } from '../types.ts'
import { namesOf } from '../wordings/codes.ts'

type ByClient<Value> = { readonly [client: string]: Value | undefined }

export type SharedMessage = Pick<
  KnownMessage,
  | 'id'
  | 'event'
  | 'durations'
  | 'title'
  | 'meaning'
  | 'causes'
  | 'process'
  | 'timerNote'
  | 'isTimerOptional'
  | 'replaces'
  | 'shows'
  | 'isGeneric'
> & {
  /** Keywords, separated by `|`: those of `all` clients, and those of a single client or a `broker`. */
  readonly words: ByClient<string>
  /** Its name in Kafka's protocol, such as `PRODUCER_FENCED`. Clients also print that as `ProducerFenced`. */
  readonly codes?: readonly string[]
  /** It does not apply to a text that has this. */
  readonly unless?: RegExp
  readonly causesIn?: ByClient<readonly CauseId[]>
  settings?(client: string): readonly string[]
}

const BROKER_PREFIX = /\[(?:SocketServer|ReplicaManager|KafkaApi|TransactionCoordinator)\b/
/** The leader's reasons to reject a batch. Newer brokers also send them to the producer. */
const REJECTED_BATCH = /Epoch of producer |Producer's epoch |sequence number for producer|no record of producerId/

const isOfBroker = (text: string): boolean =>
  BROKER_PREFIX.test(text) || (REJECTED_BATCH.test(text) && !/clientId=|Caused by|Broker: /.test(text))

type Keyword = Pick<KnownMessage, 'keyword' | 'pattern'>

const keywordsOf = (words?: string): Keyword[] => words?.split('|').map((keyword) => ({ keyword })) ?? []

/** `subject` follows "There is no simulation of". */
export function messagesOf(client: string, shared: readonly SharedMessage[], subject: string): KnownMessage[] {
  return shared.flatMap(({ words, codes = [], unless, causesIn, settings, ...facts }) => {
    const messageOf = (keyword: Keyword, fits: (text: string) => boolean): KnownMessage => ({
      ...facts,
      ...keyword,
      id: client === 'java' ? facts.id : `${client}-${facts.id}`,
      client,
      source: client === 'java' ? 'Errors' : client,
      settings: settings?.(client) ?? [],
      meaning: `${facts.meaning} There is no simulation of ${subject}.`,
      causes: causesIn?.[client] ?? facts.causes,
      applies: ({ text }) => fits(text) && !unless?.test(text),
    })
    const keywords = [...keywordsOf(words.all), ...keywordsOf(words[client]), ...codes.flatMap(namesOf)]
    const ofClient = keywords.map((keyword) => messageOf(keyword, (text) => !isOfBroker(text)))
    if (client !== 'java') return ofClient
    const ofBroker = [
      ...keywords.map((keyword) => messageOf(keyword, isOfBroker)),
      ...keywordsOf(words.broker).map((keyword) => messageOf(keyword, () => true)),
    ]
    return [...ofClient, ...ofBroker.map((message): KnownMessage => ({ ...message, process: 'server' }))]
  })
}
