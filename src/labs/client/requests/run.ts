// A whole run of a client at once.

import type { Chance } from '../../../core/engine/draws.ts'
import { runToEnd } from '../../../core/engine/simulation.ts'
import type { ClientWorld } from '../compile/clientWorld.ts'
import { type ClientRun, simulate } from '../simulation/simulation.ts'

/** The random numbers come from `chance`: seeded in a run, as recorded in a replay. */
export const runClient = (world: ClientWorld, chance: Chance): ClientRun => runToEnd(simulate(world, chance))
