// The release that the recorder is written for, and the kinds of cases.

import { networkCase } from './cases/network.mjs'
import { idempotentCase, producerCase } from './cases/producer.mjs'
import { quorumCase } from './cases/quorum.mjs'
import { Random } from './cases/random.mjs'

export const RELEASE = '4.4.0'

/**
 * @typedef {object} Kind
 * @property {string} name
 * @property {string} layer Selects the recorder, and the code that replays its recordings.
 * @property {string} variant The simulation's row of switches for the release.
 * @property {(random: Random) => object} generate
 */
/** @typedef {{ id: string, layer: string, variant: string, input: object }} Case */

/** @type {Kind[]} */
export const KINDS = [
  { name: 'network', layer: 'client-network', variant: 'current-4', generate: networkCase },
  { name: 'producer', layer: 'client-producer', variant: 'current-request-timeout-4', generate: producerCase },
  { name: 'idempotent', layer: 'client-producer', variant: 'current-request-timeout-4', generate: idempotentCase },
  { name: 'quorum', layer: 'quorum', variant: 'kraft-4.4', generate: quorumCase },
]

/**
 * A case depends only on its id, so a larger count keeps the earlier cases.
 * @type {(kind: Kind, seed: number, count: number) => Case[]}
 */
export const casesOf = ({ name, layer, variant, generate }, seed, count) =>
  Array.from({ length: count }, (_, index) => {
    const id = `${name}/seed-${seed}/${index + 1}`
    return { id, layer, variant, input: generate(new Random(id)) }
  })
