// Runs of any lab, at once and in the thread of the test.

import { runToEnd } from '../../src/core/engine/simulation.ts'
import { engine as client } from '../../src/labs/client/requests/engine.ts'
import { engine as quorum } from '../../src/labs/quorum/engine.ts'
import { simulateQuorum } from '../../src/labs/quorum/simulation/quorum.ts'
import { engine as replication } from '../../src/labs/replication/engine.ts'

export const engineFor = (order: object) => ('quorum' in order ? quorum : 'partition' in order ? replication : client)

export const begin = (order: object) => engineFor(order).begin(order)

/** The whole run of an order. */
export const run = (order: object): any => runToEnd(begin(order))

/** The whole run of a quorum, by the random numbers that are handed in. */
export const runQuorum = (...of: Parameters<typeof simulateQuorum>) => runToEnd(simulateQuorum(...of))
