// Says what the simulation of a version is based on.

import { formatList } from '../../../base/core/text/grammar.ts'
import { listedRelease, releaseName } from '../../../base/kafka/releases.ts'
import type { Lab } from '../../../base/scenario/lab.ts'

/** `Kafka 3.5.1 follows the recordings of 3.5.2.` Empty for a listed release or draft that names no recordings. */
export function describeReleaseBasis({ releases, switches, behaviorOf }: Lab, kafka: string): string {
  const listed = listedRelease(releases, kafka)
  if (listed === undefined) return ''
  const { id, recorded } = listed
  if (recorded === undefined) return id === kafka ? '' : `${releaseName(kafka)} follows the rules of ${id}.`
  const [own, basis] = [behaviorOf(kafka), behaviorOf(recorded)]
  const differences = Object.keys(own)
    .filter((name) => !switches[name].isUnused && own[name] !== basis[name])
    .map((name) => `“${switches[name].label}”`)
  const except = differences.length > 0 ? `, except for ${formatList(differences)}` : ''
  return `${releaseName(kafka)} follows the recordings of ${recorded}${except}.`
}
