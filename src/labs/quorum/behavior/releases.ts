// Which row of behavior switches each release follows.

import { type ControllerReleaseId, controllerReleases } from '../../../kafka/releases.ts'
import { type QuorumBehavior, type QuorumBehaviorId, quorumBehaviors } from './behavior.ts'

/** Complete by its type. */
const behaviorIdByRelease: { readonly [id in ControllerReleaseId]: QuorumBehaviorId } = {
  '3.7': 'kraft-3.7',
  '3.8': 'kraft-3.8',
  '3.9.0': 'kraft-3.9.0',
  '3.9.1': 'kraft-3.9',
  '4.0': 'kraft-4.0',
  '4.1': 'kraft-4.1',
  '4.2': 'kraft-4.2',
  '4.3': 'kraft-4.2',
  '4.4': 'kraft-4.4',
}

const isOffered = (kafka: string): kafka is ControllerReleaseId => controllerReleases.some(({ id }) => id === kafka)

/** The row of a release; the newest where the release is not offered. */
const behaviorIdOf = (kafka: string): QuorumBehaviorId => (isOffered(kafka) ? behaviorIdByRelease[kafka] : 'kraft-4.4')

/** How a release behaves. */
export const behaviorOf = (kafka: string): QuorumBehavior => quorumBehaviors[behaviorIdOf(kafka)]
