// How a host behaves over time, in network cases and producer cases. These are its modes:
//
//   up      responds to every request        stall   never completes the handshake
//   hang    responds, except to Produce      auth    fails the authentication
//   deaf    responds only to ApiVersions     refuse  refuses connections
//   mute    responds to no request           dark    drops all packets

/** @import { Random } from './random.mjs' */

/**
 * @typedef {object} Behavior
 * @property {string} [mode] Without a mode, the previous behavior continues.
 * @property {number} [connectMs] The time until a connection is established or refused.
 * @property {number} [handshakeMs] The time for TLS and SASL.
 * @property {number} [replyMs] The time until a response arrives.
 * @property {number} [produceMs] The time until a Produce response arrives.
 * @property {number} [throttleMs] The throttle time in responses.
 * @property {number} [apiVersionsMax] The newest version of ApiVersions that an old broker supports.
 */

/**
 * @typedef {object} HostPlan
 * @property {Record<string, number>} modes The weight of each mode.
 * @property {boolean} changesOften
 * @property {() => number} time Chooses the time of a change.
 * @property {(mode: string) => Behavior} behavior Chooses the delays.
 */

/**
 * A change with `drop` closes the established connections. Later changes favor `up`, so that clients recover.
 * @type {(random: Random, plan: HostPlan) => (Behavior & { at: number, drop?: boolean })[]}
 */
export function hostTimeline({ chance, list, weighted }, { modes, changesOften, time, behavior }) {
  const change = () =>
    chance(0.3)
      ? { at: time(), drop: true }
      : { at: time(), drop: chance(0.5), ...behavior(weighted({ ...modes, up: 8 })) }
  const changes = changesOften || chance(0.4) ? list(1, changesOften ? 3 : 2, change) : []
  return [{ at: 0, ...behavior(weighted(modes)) }, ...changes.sort((a, b) => a.at - b.at)]
}
