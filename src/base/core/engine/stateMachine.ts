// Table-driven state machines: a union of states, and a table of rules by state and event.

/** A rule updates the machine's state object and requests actions from its process through `x`. */
export type TransitionRule<Machine, Requests> = (machine: Machine, x: Requests) => void

/** The rule for an event that Kafka ignores in this state. */
export const ignored = (): void => {}

/** The transition table, with one row per state. An event without a rule cannot occur in that state. */
export type Rules<State extends string, Event extends string, Machine, Requests> = {
  readonly [state in State]: { readonly [event in Event]?: TransitionRule<Machine, Requests> }
}

/** Applies an event to a machine. Throws if the current state has no rule for the event. */
export function happen<State extends string, Event extends string, Machine extends { state: State }, Requests>(
  rules: Rules<State, Event, Machine, Requests>,
  machine: Machine,
  event: Event,
  x: Requests,
): void {
  const rule = rules[machine.state][event]
  if (!rule) throw new Error(`${event} cannot happen in ${machine.state}`)
  rule(machine, x)
}
