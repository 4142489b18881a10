// Creates the consumer or admin client that makes an API call.

import type { Engine } from '../../../../core/engine/engine.ts'
import type { ApiCall, ClientWorld } from '../../compile/world.ts'
import type { PollingClient } from '../client/pollingClient.ts'
import type { TraceContext } from '../subjects.ts'
import { AdminCall } from './adminCall.ts'
import { ConsumerCall } from './consumerCall.ts'

export const createApiCall = (
  world: ClientWorld,
  call: ApiCall,
  engine: Engine,
  tracing: TraceContext,
  client: PollingClient,
): ConsumerCall | AdminCall =>
  call.client === 'consumer'
    ? new ConsumerCall(world, call, engine, tracing, client)
    : new AdminCall(world, call, engine, tracing, client)
