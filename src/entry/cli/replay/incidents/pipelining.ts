// The incident pipelining: requests that are written at once on plain sockets. There is no Kafka client, so the replay
// writes to the simulated network directly.

import { Engine } from '../../../../base/core/engine/engine.ts'
import { FOREVER, ms, START } from '../../../../base/core/time.ts'
import { attemptSchedule } from '../../../../base/kafka/kernel/synSchedule.ts'
import { timersOf } from '../../../../base/kafka/kernel/timerWheel.ts'
import { MAX_EVENTS_PER_INSTANT } from '../../../../base/scenario/limits.ts'
import type { InFlightRequest } from '../../../../simulation/client/inFlightRequests.ts'
import type { ClientWorld } from '../../../../simulation/client/input/world.ts'
import { createTraceContext } from '../../../../simulation/client/trace/subjects.ts'
import { freshChannel } from '../../../../simulation/network/channel.ts'
import { Exchange } from '../../../../simulation/network/exchange.ts'
import { Hosts } from '../../../../simulation/network/hosts.ts'
import { Reachability } from '../../../../simulation/network/unreachable.ts'
import { compileLoopback, type WorldChange } from '../loopbackWorld.ts'
import { integerAtLeast, listOf, object } from '../shape.ts'
import { type Incident, type IncidentKind, isInRange, type RecordedRange, range, releaseOf } from './incident.ts'

/** Each request is a Fetch that waits for `waitMs`. */
type Input = { readonly connections: number; readonly requests: number; readonly waitMs: number }
type Seen = { readonly responses: readonly RecordedRange[] }

const BROKER_ID = 1

/** @param change lets a test replace a part of the simulated world */
export const pipelining = (change: WorldChange = {}): IncidentKind => ({
  shape: object({
    input: object({ connections: integerAtLeast(1), requests: integerAtLeast(1), waitMs: integerAtLeast(0) }),
    seen: object({ responses: listOf(range) }),
  }),
  compare(incident) {
    const { input, seen, toleranceMs } = incident as Incident<Input, Seen>
    const until = (input.requests + 1) * input.waitMs
    const world = compileLoopback(releaseOf(incident.variant), until, { service: input.waitMs })
    const times = responseTimesOf({ ...world, ...change }, input)
    for (let index = 0; index < Math.max(times.length, seen.responses.length); index++) {
      const [expected, got] = [seen.responses.at(index), times.at(index)]
      if (expected === undefined || got === undefined || !isInRange(got, expected, toleranceMs))
        return { what: 'events', index, expected, got }
    }
    return undefined
  },
})

/** Writes the requests at time 0, to each connection in turn. Returns when the responses arrive, in ms. */
function responseTimesOf(world: ClientWorld, { connections, requests }: Input): number[] {
  const engine = new Engine(world.until, MAX_EVENTS_PER_INSTANT)
  const tracing = createTraceContext(world, () => engine.stop())
  const channels = Array.from({ length: connections }, (_, id) =>
    freshChannel(id, BROKER_ID, 0, 0, START, attemptSchedule(world.kernel), -1),
  )
  const times: number[] = []
  const exchange = new Exchange(
    world.scripted,
    new Hosts(world, engine, tracing),
    engine,
    tracing,
    { arrived: () => void times.push(engine.now), idle: () => undefined, gone: () => undefined },
    world.kernel,
    channels,
    new Reachability(timersOf(world.kernel.wheel)),
  )
  for (let n = 0; n < requests; n++) exchange.write(channels[n % connections], fetchRequest(n))
  engine.advance(Number.POSITIVE_INFINITY)
  return times
}

const fetchRequest = (correlation: number): InFlightRequest => ({
  api: 'USER',
  correlation,
  request: correlation,
  version: 0,
  produce: undefined,
  topic: false,
  sentAt: START,
  timeout: FOREVER,
  throttle: ms(0),
  written: false,
  event: -1,
  sentEvent: -1,
})
