// The numbers about a client's connections that the configuration check and the review share, so that both name the same
// threshold and the same fix. Times are in ms.

/** The default of a broker's connections.max.idle.ms. */
export const BROKER_IDLE_MS = 600_000

/** Returns a value of connections.max.idle.ms with which the client closes a connection before it is forgotten. */
export const safeIdleMsFor = (idleLimitMs: number): number => Math.floor(0.75 * idleLimitMs)

/**
 * Returns a shorter setup timeout that leaves a call with `limitMs` time for a second bootstrap server. Returns undefined
 * if that would be too short for a healthy server.
 */
export function findShorterSetupMs(limitMs: number, setupMs: number, handshakeMs: number): number | undefined {
  const halfMs = Math.floor(limitMs / 2000) * 1000
  return halfMs < setupMs && halfMs > 3 * handshakeMs ? halfMs : undefined
}
