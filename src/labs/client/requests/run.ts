// Runs a client with any application: a producer, one API call, or the caller of the client lab.

import type { RandomSource } from '../../../base/core/engine/randomSource.ts'
import type { Simulation } from '../../../base/core/engine/simulation.ts'
import { runToEnd } from '../../../base/core/engine/simulation.ts'
import type { ClientWorld } from '../../../models/client/compile/world.ts'
import { createApiCall } from '../../../models/client/simulation/calls/apiCall.ts'
import { Partitions } from '../../../models/client/simulation/producer/partitions.ts'
import { Producer } from '../../../models/client/simulation/producer/producer.ts'
import type { ClientRun, CreateApplication } from '../../../models/client/simulation/simulation.ts'
import { simulate } from '../../../models/client/simulation/simulation.ts'

const createApplication: CreateApplication = (world, engine, tracing, client) => {
  const { producer, apiCall } = world
  if (producer)
    return new Producer(world, producer, engine, tracing, client, new Partitions(world, producer, engine, tracing))
  return apiCall && createApiCall(world, apiCall, engine, tracing, client)
}

export const simulateRequests = (world: ClientWorld, random: RandomSource): Simulation<ClientRun> =>
  simulate(world, random, createApplication)

/** The random source is seeded in a normal run and returns recorded values in a replay. */
export const runClient = (world: ClientWorld, random: RandomSource): ClientRun =>
  runToEnd(simulateRequests(world, random))
