// Which row of behavior switches each release follows.

import { type ControllerReleaseId, controllerReleases } from '../../../kafka/releases.ts'
import { type QuorumBehaviour, type QuorumBehaviourId, quorumBehaviours } from './behavior.ts'

/** Complete by its type. */
const rows: { readonly [id in ControllerReleaseId]: QuorumBehaviourId } = {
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
const behaviourIdOf = (kafka: string): QuorumBehaviourId => (isOffered(kafka) ? rows[kafka] : 'kraft-4.4')

/** How a release behaves. */
export const behaviourOf = (kafka: string): QuorumBehaviour => quorumBehaviours[behaviourIdOf(kafka)]
