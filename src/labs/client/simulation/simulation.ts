// A run under way: a compiled world, a seam of chance, the client that its behaviour asks for and who uses it.

import { Engine, PROCESS } from '../../../core/engine/engine.ts'
import type { Chance } from '../../../core/engine/randomSource.ts'
import type { Simulation } from '../../../core/engine/simulation.ts'
import { START } from '../../../core/time.ts'
import { LIMIT, RUN } from '../../../core/trace/eventKinds.ts'
import type { Ended, Trace } from '../../../core/trace/trace.ts'
import { RUN_SUBJECT } from '../../../core/trace/trace.ts'
import { word } from '../../../core/trace/words.ts'
import { eventsAnInstant } from '../../../scenario/scenario.ts'
import type { ClientWorld } from '../compile/world.ts'
import * as rule from '../trace/rules.ts'
import type { AdminCall } from './calls/adminCall.ts'
import type { ConsumerCall } from './calls/consumerCall.ts'
import { Application } from './client/application.ts'
import { EarlyClient } from './client/legacyNetworkClient.ts'
import { Client } from './client/networkClient.ts'
import type { ConnectionEnd, MetadataEnd, PollingClient } from './client/pollingClient.ts'
import type { Producer, ProducerEnd } from './producer/producer.ts'
import { type Ledger, ledgerOf } from './subjects.ts'

/** The client at the end of a run. `at`: the instant of its last select, or of the throw. */
export type ClientEnd = {
  readonly at: number
  readonly connections: readonly (ConnectionEnd & { readonly inFlight: number })[]
  readonly metadata: MetadataEnd
  readonly producer?: ProducerEnd
}

export type ClientRun = { readonly trace: Trace; readonly end: ClientEnd }

/** Creates the application that uses the client. undefined: the caller of the client lab. */
export type CreateApplication = (
  world: ClientWorld,
  engine: Engine,
  ledger: Ledger,
  client: PollingClient,
) => User | undefined

/** Begins a run of one client's world. */
export function simulate(world: ClientWorld, chance: Chance, create?: CreateApplication): Simulation<ClientRun> {
  const engine = new Engine(world.until, eventsAnInstant)
  let isFull = false
  const ledger = ledgerOf(world, () => {
    isFull = true
    engine.stop()
  })
  const client = clientOf(world, engine, ledger, chance)
  const application = create?.(world, engine, ledger, client) ?? new Application(world, engine, ledger, client)
  const producer = 'lastAt' in application ? application : undefined
  client.whenUpdated = (row) => application.metadataArrived(row)
  start(engine, ledger, client, application)
  let ended: Ended | undefined
  return {
    advance(entries) {
      const progress = ended === undefined ? engine.advance(entries) : 'done'
      if (progress === 'more') return false
      ended ??= client.thrown ? 'thrown' : progress === 'jammed' ? 'events an instant' : isFull ? 'rows' : 'until'
      return true
    },
    now: () => engine.now,
    finish() {
      const how = ended ?? 'rows'
      if (how === 'rows' || how === 'events an instant') tellLimit(engine, ledger, world, how)
      const trace = ledger.writer.finish(how === 'until' ? world.until : engine.now, how)
      return { end: endOf(client, producer), trace }
    },
  }
}

/** One class a procedure of its poll. */
function clientOf(world: ClientWorld, engine: Engine, ledger: Ledger, chance: Chance): PollingClient {
  const { behaviour } = world
  return behaviour.procedure === 'poll before 0.10.2'
    ? new EarlyClient(world, behaviour, engine, ledger, chance)
    : new Client(world, behaviour, engine, ledger, chance)
}

type User = Application | Producer | ConsumerCall | AdminCall

/** The first row is the run itself; the world's faults of instant 0 come before the client's first poll. */
function start(engine: Engine, ledger: Ledger, client: PollingClient, application: User): void {
  const row = ledger.writer.row(START, RUN_SUBJECT, RUN, rule.NO_RULE, -1, -1)
  const first = engine.on(() => {
    if (application instanceof Application) application.start(row)
    client.start(application, row)
  })
  engine.schedule(START, PROCESS, first, 0, 0, row)
}

function tellLimit(engine: Engine, ledger: Ledger, world: ClientWorld, what: 'rows' | 'events an instant'): void {
  ledger.writer.row(engine.now, RUN_SUBJECT, LIMIT, rule.LIMIT_REACHED, -1, -1)
  ledger.writer.field(word(what))
  ledger.writer.field(what === 'rows' ? world.rowLimit : eventsAnInstant)
}

function endOf(client: PollingClient, producer: Producer | undefined): ClientEnd {
  return {
    ...(producer && { producer: producer.ends() }),
    at: producer ? producer.lastAt() : client.selectAt,
    connections: client
      .connectionEnds()
      .map((end) => ({ ...end, inFlight: client.inFlight.get(end.node)?.length ?? 0 })),
    metadata: client.metadataEnd(),
  }
}
