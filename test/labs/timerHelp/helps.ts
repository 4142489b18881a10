// The help of each timer in all presets, and in each release of each kind of client or server.

import { releaseById } from '../../../src/base/kafka/releases.ts'
import { hasClient } from '../../../src/base/kafka/settings/settings.ts'
import { allPresets } from '../../../src/base/scenario/findPreset.ts'
import { writeHelpOfTimer } from '../../../src/base/scenario/helpOfTimer.ts'
import { componentOf, labOf, partOf } from '../../../src/base/scenario/labs.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { clientRolesOf } from '../../../src/base/scenario/variantClients.ts'
import '../../support/labParts.ts'

export const timersIn = (scenario: Scenario, variant: number) =>
  partOf(scenario.lab, 'model').timers?.(scenario, variant) ?? []

const ofPresets = allPresets().map(({ scenario }) => scenario)
const byWorkload = new Map(ofPresets.toReversed().map((scenario) => [scenario.world.workload.kind, scenario]))
const inEachRelease = [...byWorkload.values()].flatMap((scenario) =>
  labOf(scenario)
    .releases.filter((release) => hasClient(release, componentOf(scenario.world.workload)))
    .map(({ id }) => ({ ...scenario, variants: [{ name: id, kafka: id, config: {} }] })),
)

const withLibrdkafka = [...byWorkload.values()].flatMap((scenario) => {
  const clients = Object.fromEntries(clientRolesOf(scenario).map((role) => [role, 'librdkafka']))
  return clients.producer ? { ...scenario, variants: [{ name: 'librdkafka', kafka: '4.4', clients, config: {} }] } : []
})

export const helps = [...ofPresets, ...inEachRelease, ...withLibrdkafka].flatMap((scenario) =>
  scenario.variants.flatMap(({ kafka, clients }, variant) =>
    timersIn(scenario, variant).map((timer) => ({
      name: `${scenario.lab} ${scenario.world.workload.kind} ${clients?.producer ?? kafka} ${timer.id}`,
      scenario,
      isLibrdkafka: clients?.producer === 'librdkafka',
      version: releaseById(kafka).settingsRelease,
      timer,
      help: writeHelpOfTimer(scenario, variant, timer),
    })),
  ),
)
