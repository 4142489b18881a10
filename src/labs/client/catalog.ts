// What can happen to a client, in Connections and in Requests. Each situation is there from the client's start.

import type { Catalog, CatalogEntry } from '../../analysis/results/catalog.ts'
import { faultOnEachNode, faultWith, oneFault } from '../../analysis/results/catalog.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'

const SETUP_KEYS = ['socket.connection.setup.timeout.ms', 'socket.connection.setup.timeout.max.ms']
const BACKOFF_KEYS = ['reconnect.backoff.ms', 'reconnect.backoff.max.ms']
const ERROR_KEYS = ['max.block.ms', 'delivery.timeout.ms', 'default.api.timeout.ms']

const FROM_START = { at: 0, node: 0 }

/** The order is forced, because the median of a few runs would flip if only a third of them met this broker. */
const onFirstBroker =
  (kind: string): CatalogEntry['worldFor'] =>
  (parameters) => ({ faults: [faultWith(kind, parameters)], firstBroker: parameters.node })

const LASTING_ERROR: CatalogEntry = {
  id: 'lasting-error',
  describe: () => 'If the leader keeps returning a retriable error',
  usual: FROM_START,
  worldFor: oneFault('answer error'),
  tests: ['retries', 'retry.backoff.ms', 'retry.backoff.max.ms'],
  needsChange: true,
}

/** `system` has one variant. */
export function catalog(system: Scenario): Catalog {
  const isOfRequests = system.lab === 'requests'
  // In Requests, that broker also leads the partition, and no other one takes over.
  const broker = isOfRequests ? 'the leader' : 'the first broker tried'
  const entries: CatalogEntry[] = [
    {
      id: 'first-offline',
      describe: () => `If ${broker} stays offline`,
      usual: FROM_START,
      worldFor: onFirstBroker('black hole'),
      tests: SETUP_KEYS,
    },
    {
      id: 'first-frozen',
      describe: (length) => `If ${broker} is frozen for the first ${length}`,
      usual: { ...FROM_START, lengthMs: 60_000 },
      worldFor: onFirstBroker('pause'),
      tests: ['request.timeout.ms'],
    },
    {
      id: 'slow-links',
      describe: (length) => `If round trips take ${length} longer`,
      usual: { ...FROM_START, lengthMs: 3000 },
      worldFor: ({ at, lengthMs = 0 }) => ({
        faults: system.world.nodes.map((_, node) =>
          faultWith('slow link', { at, node }, { slower: Math.ceil(lengthMs / 2) }),
        ),
      }),
      guards: [...SETUP_KEYS, 'request.timeout.ms'],
    },
    {
      id: 'all-down',
      describe: (length) => `If all brokers are down for ${length}`,
      usual: { ...FROM_START, lengthMs: 45_000 },
      worldFor: faultOnEachNode(system, 'refuse'),
      guards: ERROR_KEYS,
      tests: BACKOFF_KEYS,
    },
    {
      id: 'all-offline',
      describe: (length) => `If all brokers are offline for ${length}`,
      usual: { ...FROM_START, lengthMs: 20_000 },
      worldFor: faultOnEachNode(system, 'black hole'),
      tests: SETUP_KEYS,
    },
    {
      id: 'all-stay-offline',
      describe: () => 'If all brokers stay offline',
      usual: FROM_START,
      worldFor: faultOnEachNode(system, 'black hole'),
      tests: ERROR_KEYS,
    },
  ]
  return {
    entries: system.world.workload.kind === 'produce' ? [...entries, LASTING_ERROR] : entries,
    facts: isOfRequests ? ['acks', 'enable.idempotence'] : [],
    remark: 'In the situations after the first, the client has just started, and has no metadata yet.',
  }
}
