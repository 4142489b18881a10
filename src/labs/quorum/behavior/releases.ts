// Maps each release to its behavior switches.

import { type ControllerReleaseId, controllerReleases, listedRelease } from '../../../base/kafka/releases.ts'
import { type QuorumBehavior, type QuorumBehaviorId, quorumBehaviors } from './behavior.ts'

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

/** Falls back to the newest behavior if the release is not supported. */
const behaviorIdOf = (kafka: string): QuorumBehaviorId =>
  behaviorIdByRelease[listedRelease(controllerReleases, kafka)?.id ?? '4.4']

export const behaviorOf = (kafka: string): QuorumBehavior => quorumBehaviors[behaviorIdOf(kafka)]
