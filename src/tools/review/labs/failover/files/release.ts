// Chooses the release of a system from its configuration files.

import { formatList } from '../../../../../base/core/text/grammar.ts'
import { clusterReleases, listedRelease } from '../../../../../base/kafka/releases.ts'
import { setKafkaRelease } from '../../../../../base/scenario/edit/edit.ts'
import type { Scenario } from '../../../../../base/scenario/scenario.ts'
import { modeOf, modesOf } from '../../../../../labs/failover/behavior/releases.ts'
import { withMode } from '../../../../../labs/failover/scenario/inputs.ts'
import type { ReadFile, Remarks } from './remarks.ts'
import { statedMode } from './servers.ts'

const serversIn = ({ input }: ReadFile) => input.sections.filter(({ component }) => component === 'broker')

/** The system's only variant gets the release, and keeps its mode if the release has that. */
export function withRelease(system: Scenario, kafka: string): Scenario {
  const changed = setKafkaRelease(system, 0, kafka)
  const [before, modes] = [modeOf(system.variants[0]), modesOf(kafka)]
  return { ...changed, variants: [withMode(changed.variants[0], modes.includes(before) ? before : modes[0])] }
}

/** A system has 1 release for its clients and servers. That of a server counts first. */
export function withReleaseOf(
  system: Scenario,
  files: readonly ReadFile[],
  keepsRelease: boolean,
  remarks: Remarks,
): Scenario {
  const { variants } = system
  const isFixed = keepsRelease || variants.length > 1
  const naming = files.filter(({ input }) => input.context.kafka.basis !== 'default')
  const needsZooKeeper = (file: ReadFile): boolean =>
    !modesOf(variants[0].kafka).includes('ZooKeeper') &&
    serversIn(file).some(({ entries, defaults }) => {
      const given = Object.fromEntries([...defaults, ...entries].map(({ key, value }) => [key, value]))
      return statedMode(given) === 'ZooKeeper'
    })
  const first = naming.find((file) => serversIn(file).length > 0) ?? files.find(needsZooKeeper) ?? naming.at(0)
  let changed = system
  if (first && !isFixed) {
    const { value, basis, evidence } = first.input.context.kafka
    const kafka = listedRelease(clusterReleases, value) ? value : clusterReleases[0].id
    changed = withRelease(system, kafka)
    remarks.applied.push({ file: first.name, component: 'cluster', key: 'release', value: kafka })
    if (basis !== 'file') remarks.note(first.name, `This file seems to be for Kafka ${value}. ${evidence}`)
  }
  const used = changed.variants.map(({ kafka }) => kafka)
  for (const { name, input } of naming) {
    for (const { title, context } of input.sections)
      if (context.kafka && !used.includes(context.kafka.value))
        remarks.note(
          name,
          `${title}: The image has Kafka ${context.kafka.value}, but the review uses ${formatList([...new Set(used)])}.`,
        )
    const { value } = input.context.kafka
    if (!used.includes(value))
      remarks.note(name, `This file is for Kafka ${value}, but the review uses ${formatList([...new Set(used)])}.`)
  }
  return changed
}
