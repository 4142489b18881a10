// The text of each workload, for the menu and the page "What is modeled". The type requires an entry for every
// workload.

import type { ClientWorkload } from '../../../models/client/scenario/types.ts'

export type WorkloadTexts = {
  /** The menu label. `broker` is a name or a placeholder, for workloads that refer to one broker. */
  readonly choice: (broker: string) => string
  readonly help: string
}

export const workloadTexts: { readonly [kind in ClientWorkload['kind']]: WorkloadTexts } = {
  send: {
    choice: () => 'calls send() without metadata',
    help: 'The producer calls send() at 0 s. It waits up to max.block.ms for the metadata of its topic.',
  },
  refresh: {
    choice: () => 'calls send() with known brokers',
    help: 'The producer calls send() at 0 s. It requests metadata from the brokers that it already knows, not from bootstrap.servers.',
  },
  leader: {
    choice: (broker) => `connects to ${broker}, its leader`,
    help: 'Metadata is fresh. The producer keeps trying to connect to the leader of its partition.',
  },
  produce: {
    choice: () => 'sends records',
    help: 'A producer sends records to 1 topic. The run shows the outcome of each record and what the caller sees.',
  },
  consumer: {
    choice: () => 'makes calls on a consumer',
    help: 'One thread makes the calls in order. Without a list, it calls partitionsFor() at 0 s. The first broker leads the partition, and the last is the coordinator.',
  },
  admin: {
    choice: () => 'calls listTopics() on an admin client',
    help: 'An admin client makes the call at 0 s, and sends it to any broker once it has metadata. All attempts and backoffs count toward default.api.timeout.ms.',
  },
  busy: {
    choice: (broker) => `calls send() while connecting to ${broker}`,
    help: 'The producer calls send() at 0 s. The client is already connecting to a bootstrap server for another request.',
  },
}
