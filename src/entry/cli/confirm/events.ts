// The events of a real run: what its processes print, the steps of its plan, and the logs at its end.

/** `at` is in ms: of the system clock during a run, and since the start of the scenario afterwards. */
export type RealEvent = { readonly at: number; readonly process: string; readonly kind: string; readonly text: string }

/** The lines of Kafka's log that count as events, by their kind. */
const LOGGED = Object.entries({
  active: /Becoming the active controller/,
  registering: /Incarnation \S+ of broker \d+ .* is now STARTING/,
  registered: /Successfully registered broker/,
  started: /Kafka Server started/,
  expired: /Fencing broker .* because its session has timed out/,
  rebalance: /Preparing to rebalance group |Computed a new target assignment/,
  coordinator: /Scheduling loading of .*metadata from __consumer_offsets/,
  removed: /has failed, removing it from the group|fenced from the group because|members who haven't/,
  'poll-timeout': /onsumer poll timeout has expired\. This means/,
})

/** Undefined for a line that does not matter. */
export function readEvent(process: string, line: string): RealEvent | undefined {
  const [, at, printed, text] = /^(\d{1,15}) ([a-z-]+) ?(.*)/.exec(line) ?? []
  const kind = printed === 'log' ? LOGGED.find(([, pattern]) => pattern.test(text))?.[0] : printed
  return kind ? { at: Number(at), process, kind, text } : undefined
}

export const numbersIn = ({ text }: RealEvent): number[] => (text === '' ? [] : text.split(' ').map(Number))

/** Those after the start of the scenario. */
export const eventsOfKind = (events: readonly RealEvent[], wanted: string): RealEvent[] =>
  events.filter(({ kind, at }) => kind === wanted && at >= 0)
