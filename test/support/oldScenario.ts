// Checks that an old link or file still has its scenario. Only a preset's own title and variant names can change.

import { expect } from 'vitest'
import { releaseName } from '../../src/base/kafka/releases.ts'
import { presetOfLink } from '../../src/base/scenario/findPreset.ts'
import type { Scenario } from '../../src/base/scenario/scenario.ts'
import { corpus } from './corpus.ts'

/** Each preset's scenario as the corpus recorded it, and as it is now. */
export const rewordedPresets: readonly { readonly old: Scenario; readonly current: Scenario }[] = corpus.flatMap(
  ({ kind, link, scenario }) => {
    const [, name, revision] = link.split('.')
    const preset = kind === 'preset' && presetOfLink(name, Number(revision))
    return preset ? [{ old: scenario, current: preset.scenario }] : []
  },
)

export function expectSameScenario(opened: object, stored: Scenario, message: string): void {
  const preset =
    rewordedPresets.find(({ old }) => old.title === stored.title) ??
    rewordedPresets.find(({ old }) => old.lab === stored.lab && namesOf(old) === namesOf(stored))
  const title = preset?.old.title === stored.title ? preset.current.title : stored.title
  const variants = stored.variants.map((variant) => {
    const index = preset?.old.variants.findIndex(({ name }) => name === variant.name) ?? -1
    if (!preset || index < 0 || variant.name === releaseName(variant.kafka)) return variant
    const { name, kafka } = preset.current.variants[index]
    // Old links also change the release and the latency, which a name can state. Such a name gives way to the release.
    const latency = variant.world?.latency ?? stored.world.latency
    const trueName = name
      .replace(releaseName(kafka), releaseName(variant.kafka))
      .replace(/\d+(?= ms latency)/, String(latency))
    return { ...variant, name: trueName === name ? name : releaseName(variant.kafka) }
  })
  expect(opened, message).toEqual({ scenario: { ...stored, title, variants } })
}

const namesOf = ({ variants }: Scenario): string => variants.map(({ name }) => name).join()
