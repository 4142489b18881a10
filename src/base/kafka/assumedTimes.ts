// What no configuration file tells. The configuration check assumes these times, and the review names the same ones.

/** When a load balancer or NAT forgets an idle connection. */
export const ASSUMED_IDLE_LIMIT_MS = 240_000
/** How long TCP, TLS and SASL take together. */
export const ASSUMED_HANDSHAKE_MS = 300
/** The time for a record that is slow, but common. A call to a database or to another service can take that long. */
export const SLOW_RECORD_MS = 100
