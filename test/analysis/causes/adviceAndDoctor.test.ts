// What to set and the configuration check must not contradict each other.

import { expect, test } from 'vitest'
import { withoutPrefix } from '../../../src/base/kafka/settings/consumerKeys.ts'
import { declaredSetting } from '../../../src/base/kafka/settings/form.ts'
import { definitionOf } from '../../../src/base/kafka/verdicts/definitions.ts'
import { verdictOf } from '../../../src/base/kafka/verdicts/verdict.ts'
import { allPresets } from '../../../src/base/scenario/findPreset.ts'
import { componentOf } from '../../../src/base/scenario/labs.ts'
import { configOf, examine } from '../../support/doctor.ts'
import { doctors } from '../../support/labParts.ts'
import { analyzedPreset } from '../../support/presetRuns.ts'
import { sampledSlowInputs } from '../../support/sample.ts'

const checks = new Set(doctors.flatMap((doctor) => doctor.checks.map(({ id }) => id)))
const processes = {
  producer: ['producer'],
  consumer: ['consumer'],
  admin: ['admin'],
  group: ['consumer', 'broker'],
  cluster: ['producer', 'consumer', 'broker'],
}

/** The broken and risky findings in the files that have one of the keys. A scenario lacks the `bounds` that a change writes. */
async function objectionsTo({ world, variants }, variant, keys, bounds = []) {
  const { kafka, config } = variants[variant]
  const found = []
  for (const process of processes[componentOf(world.workload)] ?? ['producer', 'broker']) {
    const isOfCluster = process === 'consumer' && config.cluster
    const has = (key) =>
      isOfCluster
        ? key in config.cluster && declaredSetting(key).isOfGroup && definitionOf(process, kafka, withoutPrefix(key))
        : definitionOf(process, kafka, key)
    if (!keys.some(has)) continue
    const given = Object.values(config)
      .flatMap(Object.entries)
      .concat(bounds)
      .filter(([key]) => has(key))
      .map(([key, value]) => [withoutPrefix(key), value])
    const file = configOf(process, kafka, Object.fromEntries(given))
    if (verdictOf(file).verdict === 'rejected') found.push('rejected')
    else
      for (const id of checks) {
        const { severity } = (await examine(id, file)) ?? {}
        if (['broken', 'risky'].includes(severity)) found.push(`${id} ${severity}`)
      }
  }
  return found
}

test.each(sampledSlowInputs(allPresets()))(
  'no entry for $id adds a broken or risky finding',
  async ({ id, scenario }) => {
    const added = []

    for (const [variant, changes] of analyzedPreset(scenario).advice.entries())
      for (const { apply, applied, settings, label } of changes) {
        const keys = settings.map((setting) => setting.id)
        const bounds = applied
          .flatMap(({ lines }) => lines.map((line) => line.split('=')))
          .filter(([key]) => /^group\.consumer\.(min|max)\./.test(key))
        const changed = apply(scenario, variant)
        const after = await objectionsTo(changed, variant, keys, bounds)
        if (after.length === 0) continue
        // An old release is risky by default, which the check cannot show for a value that it does not simulate.
        // That also goes for the first release with a setting, which an upgrade offers.
        const { kafka } = changed.variants[variant]
        const defaults = { ...scenario, variants: [{ ...scenario.variants[variant], kafka, config: {} }] }
        const before = [...(await objectionsTo(scenario, variant, keys)), ...(await objectionsTo(defaults, 0, keys))]
        added.push(
          ...after.filter((each) => !before.includes(each)).map((each) => `${id} ${variant}, ${label}: ${each}`),
        )
      }
    expect(added).toEqual([])
  },
)
