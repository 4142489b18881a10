// The socket buffers of brokers and Java clients, which limit what a connection carries in one round trip.

/** The default sizes in bytes. `receive.buffer.bytes` has that of a consumer. */
export const SOCKET_BUFFERS = {
  'replica.socket.receive.buffer.bytes': 65_536,
  'socket.send.buffer.bytes': 102_400,
  'socket.receive.buffer.bytes': 102_400,
  'send.buffer.bytes': 131_072,
  'receive.buffer.bytes': 65_536,
} as const

export type SocketBuffer = keyof typeof SOCKET_BUFFERS

/** A follower has this many connections to each leader. */
export const FETCHERS_KEY = 'num.replica.fetchers'

export const limitsThroughput = (key: string): boolean => key in SOCKET_BUFFERS || key === FETCHERS_KEY

/** Returns whether a value is the one that the calculation assumes anyway. Kafka's own server.properties repeats two of them. */
export function isUsualForThroughput(key: string, value: unknown): boolean {
  const defaults: { readonly [key: string]: number } = { ...SOCKET_BUFFERS, [FETCHERS_KEY]: 1 }
  return defaults[key] === Number(value)
}
