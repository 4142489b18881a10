// The inputs that act in each event of a group, the deciding one first. All labs with consumers name these.

import { keyInForce, settingKeys as keys } from '../../../../simulation/group/input/settingKeys.ts'
import { endsProcess, type GroupWorld } from '../../../../simulation/group/input/world.ts'

const suspects = {
  'poll timeout': [keys.maxPollInterval, keys.maxPollRecords, 'timePerRecord'],
  batch: [keys.maxPollRecords, 'timePerRecord'],
  heartbeat: [keys.heartbeatInterval],
  'auto-commit': [keys.autoCommitInterval, keys.autoCommit],
  'sync commit': [keys.maxPollRecords, keys.autoCommit, 'timePerRecord'],
  restart: [keys.instanceId],
} as const

export const suspectsOf = (event: keyof typeof suspects, world: GroupWorld): string[] =>
  suspects[event].map((key) => keyInForce(key, world))

/** For a consumer whose session expires. A process that has ended sends no heartbeat at any interval. */
export function sessionSuspectsOf(consumer: number, world: GroupWorld): string[] {
  const hasEnded = world.faults.some((fault) => fault.consumer === consumer && endsProcess(fault.kind))
  const [session, heartbeat] = [keys.sessionTimeout, keys.heartbeatInterval].map((key) => keyInForce(key, world))
  // Kafka's documentation asks for at least 3 heartbeats in a session.
  const isRare = 3 * world.config.heartbeatInterval > world.config.sessionTimeout
  if (hasEnded) return [session]
  return isRare ? [heartbeat, session] : [session, heartbeat]
}

/** Whether a consumer's process ends and starts again, without the id that would let it replace its old member. */
export const restartsAsNewMember = ({ faults, consumers }: GroupWorld): boolean =>
  faults.some(
    ({ kind, consumer, until }) => endsProcess(kind) && until < Infinity && consumers[consumer].instance === undefined,
  )

/** The note of advice for a consumer that is stuck in a batch. */
export const BLOCKING_CALL = 'Also set a timeout on the call that blocks in your code.'
