// An entry of What to set works when its lines are copied into the properties file of its owner.

import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { remediesFor } from '../../../src/analysis/advice/remedies/causeRemedies.ts'
import { toTriedChange } from '../../../src/analysis/advice/remedies/triedChange.ts'
import { readInput } from '../../../src/analysis/configFiles/read.ts'
import { appliedOf, ownerOf, realKeyOf } from '../../../src/analysis/results/applied.ts'
import { releaseById } from '../../../src/base/kafka/releases.ts'
import { allPresets } from '../../../src/base/scenario/findPreset.ts'
import { variableInputsOf } from '../../../src/base/scenario/inputs/inputs.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { withOnlyVariant } from '../../../src/base/scenario/variantWorld.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { quickReport } from '../../../src/tools/doctor/buildReport.ts'
import { command } from '../../support/command.ts'
import { modelOf, presetScenario } from '../../support/run.ts'

/** What the owner's file has already, apart from the keys of `lines`. */
const existingLinesOf = (scenario: Scenario, owner: string, lines: readonly string[]) =>
  Object.values(scenario.variants[0].config)
    .flatMap(Object.entries)
    .filter(([key, value]) => ownerOf(scenario, key) === owner && typeof value === 'number')
    .filter(([key]) => !lines.some((line) => line.startsWith(`${realKeyOf(key)}=`)))
    .map(([key, value]) => `${realKeyOf(key)}=${value}`)

/** All that can be offered for a scenario with 1 variant, whichever of its settings is the cause. */
function entriesOf(scenario: Scenario, seen = new Set<string>()) {
  const model = modelOf(scenario)
  const inputs = variableInputsOf(scenario)
  const keys = inputs.flatMap((input) => input.keyIn?.(scenario, 0) ?? [])
  const explanations = Object.fromEntries(keys.map((key) => [key, { cause: { kind: 'setting', inputs: [key] } }]))
  const { kafka } = scenario.variants[0]
  const newOption = (values) => {
    const id = JSON.stringify([kafka, scenario.world.workload.kind, values, keys])
    const option = seen.has(id) ? undefined : toTriedChange(scenario, model, inputs, values)
    if (option) seen.add(id)
    return option ?? []
  }
  return remediesFor(model, scenario, explanations)
    .flatMap(({ options }) => options.flatMap(newOption))
    .flatMap(({ scenario: changed, settings }) =>
      appliedOf(changed, settings).map(({ owner, lines }) => ({
        owner,
        lines,
        kafka: changed.variants[0].kafka,
        library: changed.variants[0].clients?.[owner],
        existing: existingLinesOf(scenario, owner, lines),
      })),
    )
}

const components = {
  producer: 'producer',
  consumers: 'consumer',
  'admin client': 'admin',
  topic: 'topic',
  brokers: 'broker',
  controllers: 'broker',
}

/** The lines that the configuration check rejects, or does not use. */
function unusedLinesOf({ owner, lines, kafka, library, existing }): string[] {
  if (lines.every((line) => line.startsWith('#'))) return []
  const component = lines[0].startsWith('request.required.acks') ? 'old-producer' : components[owner]
  const role = owner === 'controllers' ? ['process.roles=controller'] : []
  const input = readInput([...role, ...existing, ...lines].join('\n'), { component, library })
  const [{ settings }] = quickReport(input, { kafka }).sections
  const isUsed = (line: string) =>
    settings.some(
      ({ key, status, says }) =>
        line.startsWith(`${key}=`) &&
        (['accepted', 'adjusted'].includes(status) || says === 'The simulations use its value.'),
    )
  return lines.filter((line) => !line.startsWith('#') && !isUsed(line)).map((line) => `${owner} ${kafka}: ${line}`)
}

test('the configuration check accepts and uses all lines', () => {
  const seen = new Set<string>()
  const entries = allPresets()
    .flatMap(({ scenario }) =>
      scenario.variants.flatMap((_, variant) => entriesOf(withOnlyVariant(scenario, variant), seen)),
    )
    .filter(
      ({ owner, lines, kafka }) => lines.length > 0 && !['host', 'JVM'].includes(owner) && !releaseById(kafka)?.draft,
    )
  const distinct = [...new Map(entries.map((entry) => [JSON.stringify(entry), entry])).values()]
  expect(new Set(distinct.map(({ owner }) => owner))).toEqual(new Set(Object.keys(components)))
  expect([...new Set(distinct.flatMap(unusedLinesOf))].join('\n')).toBe('')
})

const group = (kafka: string, fault: object) =>
  parse({ lab: 'groups', world: { faults: [{ node: 0, at: 5000, ...fault }] }, variants: [{ kafka }] })
const preset = (id: string) => withOnlyVariant(presetScenario(id), 0)

// biome-ignore format: a case is one line.
test.each([
  ['consumers', ['request.timeout.ms=15000'], preset('consumers-frozen-leader')],
  ['controllers', ['broker.session.timeout.ms=6000'], preset('broker-dies')],
  ['host', ['net.ipv4.tcp_syn_retries=3'], preset('two-dead-of-three')],
  ['consumers', ['partition.assignment.strategy=org.apache.kafka.clients.consumer.CooperativeStickyAssignor'], preset('slow-member')],
  ['consumers', [expect.stringMatching(/^# Each consumer needs its own ID/), 'group.instance.id=consumer-1'], preset('my-deploy')],
  ['consumers', ['session.timeout.ms=45000', 'request.timeout.ms=50000'], group('0.10.0', { kind: 'pause', until: 40_000 })],
])('the %s can get %j', (owner, lines, scenario) =>
  expect(entriesOf(scenario)).toContainEqual(expect.objectContaining({ owner, lines })),
)

test('the text and the Markdown card have the owner and the lines', async () => {
  const file = fileURLToPath(new URL('answers/killed-leader.json', import.meta.url))
  const [text, card] = [
    await command(['run', file]),
    await command(['run', file, '--format', 'md'], '', { shareOfEvents: 0 }),
  ]
  expect(text.stdout).toMatch(/1\. Controllers: broker session 9 s → 6 s\n +broker.session.timeout.ms=6000\n/)
  expect(card.stdout).toMatch(
    /1\. Controllers: .*\n +```properties\n +broker.session.timeout.ms=6000\n +```\n +- Gain: [\w ]+ [\d.]+ s → /,
  )
})
