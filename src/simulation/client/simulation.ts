// Sets up a run from a compiled world and a random source: the network client for its behavior, and the client's
// caller.

import { Engine, RANK_PROCESS } from '../../base/core/engine/engine.ts'
import type { RandomSource } from '../../base/core/engine/randomSource.ts'
import type { Simulation } from '../../base/core/engine/simulation.ts'
import { instant, START } from '../../base/core/time.ts'
import { LIMIT, RUN } from '../../base/core/trace/eventKinds.ts'
import { RUN_SUBJECT, type RunEndReason, type Trace } from '../../base/core/trace/trace.ts'
import { word } from '../../base/core/trace/words.ts'
import { MAX_EVENTS_PER_INSTANT } from '../../base/scenario/limits.ts'
import { NewProducer } from '../producer/newProducer.ts'
import type { FinalProducerState, Producer } from '../producer/producer.ts'
import { Application } from './application.ts'
import type { AdminCall } from './calls/adminCall.ts'
import type { ConsumerCaller } from './calls/consumer.ts'
import type { ClientWorld } from './input/world.ts'
import { LegacyNetworkClient } from './legacyNetworkClient.ts'
import { NetworkClient } from './networkClient.ts'
import type { FinalConnectionState, FinalMetadataState, PollingClient } from './pollingClient.ts'
import * as rule from './trace/rules.ts'
import { createTraceContext, type TraceContext } from './trace/subjects.ts'

/** The client at the end of a run. `at` is when the last select started or poll threw. */
export type FinalClientState = {
  readonly at: number
  readonly connections: readonly (FinalConnectionState & { readonly inFlight: number })[]
  readonly metadata: FinalMetadataState
  readonly producer?: FinalProducerState
}

export type ClientRun = { readonly trace: Trace; readonly end: FinalClientState }

/** Creates the application that uses the client. undefined: the caller of the client lab. */
export type CreateApplication = (
  world: ClientWorld,
  engine: Engine,
  tracing: TraceContext,
  client: PollingClient,
) => ClientCaller | undefined

/** Starts a client run. */
export function simulate(world: ClientWorld, random: RandomSource, create?: CreateApplication): Simulation<ClientRun> {
  const engine = new Engine(world.until, MAX_EVENTS_PER_INSTANT)
  let isFull = false
  const tracing = createTraceContext(world, () => {
    isFull = true
    engine.stop()
  })
  const client = createClient(world, engine, tracing, random)
  const application = create?.(world, engine, tracing, client) ?? createCaller(client)
  const producer = 'lastActivityAt' in application ? application : undefined
  client.onMetadataUpdate = (event) => application.metadataArrived(event)
  start(engine, tracing, client, application)
  let ended: RunEndReason | undefined
  const findEndReason = (isJammed: boolean): RunEndReason => {
    if (client.thrown) return 'thrown'
    if (isJammed) return 'events an instant'
    return isFull ? 'rows' : 'until'
  }
  return {
    advance(entries) {
      const progress = ended === undefined ? engine.advance(entries) : 'done'
      if (progress === 'more') return false
      ended ??= findEndReason(progress === 'jammed')
      return true
    },
    now: () => engine.now,
    continueTo(until) {
      if (ended !== 'until') return false
      ended = undefined
      engine.continueTo(instant(until))
      tracing.writer.resume()
      return true
    },
    finish() {
      const how = ended ?? 'rows'
      if (how === 'rows' || how === 'events an instant') recordLimit(engine, tracing, how)
      const trace = tracing.writer.finish(how === 'until' ? engine.until : engine.now, how)
      const { arpDeadlines: arp, dataTimeouts: data, firstNodeList = [] } = tracing
      const ofArp = arp?.size ? { arpEvents: [...arp.keys()], arpDeadlines: [...arp.values()] } : {}
      const ofData = data?.size ? { dataEvents: [...data.keys()], dataTimeouts: [...data.values()] } : {}
      Object.assign(trace, { series: { firstNodeList, ...ofArp, ...ofData } })
      return { end: finalStateOf(client, producer), trace }
    },
  }
}

/** Each poll implementation has its own class. */
function createClient(world: ClientWorld, engine: Engine, tracing: TraceContext, random: RandomSource): PollingClient {
  const { behavior } = world
  return behavior.procedure === 'poll before 0.10.2'
    ? new LegacyNetworkClient(world, behavior, engine, tracing, random)
    : new NetworkClient(world, behavior, engine, tracing, random)
}

/** The caller of the client lab. */
function createCaller(client: PollingClient): Application {
  const { world, engine, tracing } = client
  return world.caller.newProducer && client instanceof NetworkClient
    ? new NewProducer(client, world.caller.newProducer)
    : new Application(world, engine, tracing, client)
}

type ClientCaller = Application | Producer | ConsumerCaller | AdminCall

/** The first event is RUN. Faults at time 0 take effect before the client's first poll. */
function start(engine: Engine, tracing: TraceContext, client: PollingClient, application: ClientCaller): void {
  const event = tracing.writer.startEvent(START, RUN_SUBJECT, RUN, rule.NO_RULE, -1, -1)
  const first = engine.on(() => {
    if (application instanceof Application) application.start(event)
    client.start(application, event)
  })
  engine.schedule(START, RANK_PROCESS, first, 0, 0, event)
}

function recordLimit(engine: Engine, tracing: TraceContext, what: 'rows' | 'events an instant'): void {
  tracing.writer.startEvent(engine.now, RUN_SUBJECT, LIMIT, rule.LIMIT_REACHED, -1, -1)
  tracing.writer.field(word(what))
  tracing.writer.field(what === 'rows' ? tracing.writer.limit : MAX_EVENTS_PER_INSTANT)
}

function finalStateOf(client: PollingClient, producer: Producer | undefined): FinalClientState {
  return {
    at: producer ? producer.lastActivityAt() : client.selectAt,
    connections: client
      .connectionEnds()
      .map((end) => ({ inFlight: client.inFlight.get(end.node)?.length ?? 0, ...end })),
    metadata: client.metadataEnd(),
    ...(producer && { producer: producer.finalState() }),
  }
}
