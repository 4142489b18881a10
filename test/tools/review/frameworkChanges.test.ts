// Law: a change is written where the framework of the files takes it, so the reader finds the new value in the changed file.

import { expect, test } from 'vitest'
import { candidatesIn, stepsOf, ValueSearch } from '../../../src/analysis/advice/requirements/valueSearch.ts'
import { frameworkIds } from '../../../src/analysis/configFiles/context.ts'
import { readInput } from '../../../src/analysis/configFiles/read.ts'
import { appliedOf, applyValueChanges, ownerOf } from '../../../src/analysis/results/applied.ts'
import { uniform } from '../../../src/base/core/random.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { fromLink, parse, toLink } from '../../../src/entry/library/index.ts'
import { withConfigurations } from '../../../src/tools/review/labs/failover/configurations.ts'
import { withDefaultsWritten } from '../../support/deletedSettings.ts'
import { frameworkFiles, markOf, withLinesAt } from '../../support/frameworkFiles.ts'
import { SEED } from '../../support/propertySeed.ts'
import { modelOf } from '../../support/run.ts'
import { smallSystem } from '../../support/smallSystem.ts'

const world = { workload: { zones: 3, partitions: 3, rate: 3, recordSize: 1000, consumers: 3, timePerRecord: 50 } }
const blank = parse(smallSystem([], { world }))
const read = (file) => withConfigurations(blank, [file])

const simulatedIn = ({ variants, unsimulated }: Scenario) => ({
  unsimulated: unsimulated?.toSorted(),
  ...Object.fromEntries(
    Object.entries(variants[0].config.cluster ?? {}).map(([key, value]) => [key, String(value).replace(/^all$/, '-1')]),
  ),
})

test('each framework has a sample', () => {
  const sections = frameworkFiles
    .map((file) => withLinesAt(file))
    .flatMap((file) => readInput(file.text, file).sections)
  expect(new Set(sections.map(({ context }) => context.framework.value))).toEqual(new Set(frameworkIds))
})

test.each(frameworkFiles)('the reader finds each change in $title', (file) => {
  const { system, problems } = read(withLinesAt(file))
  expect([problems, fromLink(toLink(system)).targets]).toEqual([[], system.targets])
  const isInFile = ({ id }) => file.text.includes(`<${markOf(ownerOf(system, id))}>`)
  const candidates = candidatesIn(modelOf(system), system)
    .filter(({ remedy }) => !remedy.isDesign)
    .map(({ changes }) => changes.filter(({ settings }) => settings.every(isInFile)))
    .filter((changes) => changes.length > 0)
  expect(candidates.length).toBeGreaterThan(0)
  const search = new ValueSearch(system, undefined)
  // With a share of 1, each setting changes that can change together with those before it.
  function generated(share: number) {
    const chosen = []
    for (const [n, changes] of candidates.entries()) {
      const change = changes[Math.floor((changes.length / share) * uniform(SEED, 'test', `change ${share}`, n))]
      if (change && search.isAccepted([...chosen, { change }])) chosen.push({ change })
    }
    return chosen
  }
  for (const steps of [1, 0.5].map(generated).map(stepsOf)) {
    const tested = applyValueChanges(system, 0, steps)
    const written = withLinesAt(file, appliedOf(tested, steps))
    const again = read(written)
    expect([simulatedIn(withDefaultsWritten(again.system, tested)), again.problems], written.text).toEqual([
      simulatedIn(tested),
      [],
    ])
  }
})

test('the place of new files replaces that of earlier ones', () => {
  const [spring, quarkus] = ['Spring Boot', 'Quarkus'].map((name) =>
    withLinesAt(frameworkFiles.find(({ title }) => title === name)),
  )
  const after = (first, second) => withConfigurations(read(first).system, [second]).system.targets
  expect([after(spring, quarkus), after(quarkus, spring)]).toEqual(
    [quarkus, spring].map((file) => read(file).system.targets),
  )
})
