// What the settings of declared/throughput.ts are. These texts load with texts.ts.

import type { Texts } from './declared/text.ts'
import { bufferKeys, FETCHERS_KEY, REPLICA_FETCH_KEY } from './socketBuffers.ts'

const modeled = 'It changes no run. We only calculate whether each connection can carry its records over its distance.'

const buffer = (whose: string, source: string): Texts => ({
  help: `The size of ${whose}. With -1, the kernel chooses it.`,
  source,
  modeled,
})

export const throughputTexts: { readonly [key: string]: Texts } = {
  [bufferKeys.followerReceive]: buffer('the socket buffer in which a follower receives records', 'ReplicationConfigs'),
  [bufferKeys.brokerSend]: buffer('the socket buffer from which a broker sends its responses', 'SocketServerConfigs'),
  [bufferKeys.brokerReceive]: buffer('the socket buffer in which a broker receives requests', 'SocketServerConfigs'),
  [bufferKeys.producerSend]: buffer('the socket buffer from which the producer sends its requests', 'ProducerConfig'),
  [bufferKeys.consumerReceive]: buffer('the socket buffer in which a consumer receives records', 'ConsumerConfig'),
  [FETCHERS_KEY]: {
    help: 'How many threads a follower has for each leader. Each has its own connection, and fetches whole partitions.',
    source: 'AbstractFetcherManager.getFetcherId',
    modeled,
  },
  [REPLICA_FETCH_KEY]: {
    help: 'How many bytes of one partition a follower asks for in a Fetch. It always gets at least one batch.',
    source: 'RemoteLeaderEndPoint.buildFetch',
    modeled,
  },
}
