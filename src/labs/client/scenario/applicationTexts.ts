// The text of each workload, for the menu and the page "What is modeled". The type requires an entry for every
// workload.

import type { ClientWorkload } from './types.ts'

export type WorkloadTexts = {
  /** The menu label. `broker` is a name or a placeholder, for workloads that refer to one broker. */
  readonly choice: (broker: string) => string
  readonly help: string
}

export const workloadTexts: { readonly [kind in ClientWorkload['kind']]: WorkloadTexts } = {
  send: {
    choice: () => 'calls send() at 0',
    help: 'It waits for the metadata of its topic, at most max.block.ms. The client is new.',
  },
  refresh: {
    choice: () => 'calls send(), client not new',
    help: 'As send() at 0, but the client has long known its brokers: it picks among them and no more among bootstrap.servers.',
  },
  leader: {
    choice: (broker) => `asks for ${broker}, its leader`,
    help: 'Metadata is fresh, and the producer keeps asking for one broker, the leader of its partition.',
  },
  produce: {
    choice: () => 'sends records',
    help: 'A producer of one topic: what becomes of each record, and what its caller sees.',
  },
  consumer: {
    choice: () => 'is a consumer, and calls partitionsFor()',
    help: 'A new consumer asks any broker for the partitions of a topic at 0, and again after each failure, until default.api.timeout.ms is over.',
  },
  admin: {
    choice: () => 'is an admin client, and calls listTopics()',
    help: 'An admin client asks any broker at 0, once it has its own metadata; attempts, retries and backoffs all count towards default.api.timeout.ms.',
  },
  busy: {
    choice: (broker) => `calls send(), behind a request for ${broker}`,
    help: 'As send() at 0, but something else has asked for one bootstrap server just before, and the client is busy connecting to it.',
  },
}
