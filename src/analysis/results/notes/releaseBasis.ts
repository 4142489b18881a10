// Says what the simulation of a version is based on.

import { formatList } from '../../../base/core/text/grammar.ts'
import { listedRelease, releaseName } from '../../../base/kafka/releases.ts'
import type { Lab } from '../../../base/scenario/lab.ts'

/** `Kafka 3.5.1 is simulated with the recorded behavior of 3.5.2.` Empty for a listed release or draft that names no recordings. */
export function describeReleaseBasis({ releases, switches, behaviorOf }: Lab, kafka: string): string {
  const listed = listedRelease(releases, kafka)
  if (listed === undefined) return ''
  const { id, recorded } = listed
  if (recorded === undefined && id === kafka) return ''
  const [own, basis] = [behaviorOf(kafka), behaviorOf(recorded ?? id)]
  const differences = Object.keys(own)
    .filter((name) => !switches[name].isUnused && own[name] !== basis[name])
    .map((name) => `“${switches[name].label}”`)
  const except = differences.length > 0 ? `, except for ${formatList(differences)}` : ''
  return `${releaseName(kafka)} is simulated with the ${recorded ? 'recorded behavior' : 'rules'} of ${recorded ?? id}${except}.`
}
