// Says what the simulation of a version is based on.

import { formatList } from '../core/text/grammar.ts'
import { listedRelease, releaseName } from '../kafka/releases.ts'
import type { Lab } from '../labs/lab.ts'

/** `Kafka 3.5.1 follows the recordings of 3.5.2.` Empty for a listed release or draft that names no recordings. */
export function describeReleaseBasis({ form, behavior }: Lab, kafka: string): string {
  const listed = listedRelease(form.releases, kafka)
  if (listed === undefined) return ''
  const { id, recorded } = listed
  if (recorded === undefined) return id === kafka ? '' : `${releaseName(kafka)} follows the rules of ${id}.`
  const differences = behavior
    .switchesOf(kafka)
    .filter((name) => behavior.counts?.(name) ?? true)
    .filter((name) => behavior.valueIn(kafka, name) !== behavior.valueIn(recorded, name))
    .map((name) => `“${behavior.switches[name].label}”`)
  const except = differences.length > 0 ? `, except for ${formatList(differences)}` : ''
  return `${releaseName(kafka)} follows the recordings of ${recorded}${except}.`
}
