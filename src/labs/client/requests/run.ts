// Runs a client with any application: a producer, one API call, or the caller of the client lab.

import type { RandomSource } from '../../../base/core/engine/randomSource.ts'
import { runToEnd, type Simulation } from '../../../base/core/engine/simulation.ts'
import { createApiCall } from '../../../simulation/client/calls/apiCall.ts'
import type { ClientWorld } from '../../../simulation/client/input/world.ts'
import { type ClientRun, type CreateApplication, simulate } from '../../../simulation/client/simulation.ts'
import { Partitions } from '../../../simulation/producer/partitions.ts'
import { Producer } from '../../../simulation/producer/producer.ts'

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
