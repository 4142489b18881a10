// Lists the inputs that a failover has besides Kafka's settings. Inputs that cannot affect a scenario are left out. For
// example, ZooKeeper's `tickTime` only appears if a variant runs with ZooKeeper.

import { withValueGiven } from '../../../base/scenario/edit/openSettings.ts'
import type { Input } from '../../../base/scenario/inputs/input.ts'
import { workloadInputsWithRate } from '../../../base/scenario/inputs/recordRate.ts'
import type { Scenario, Variant } from '../../../base/scenario/scenario.ts'
import type { Mode } from '../../../simulation/cluster/input/behavior.ts'
import { modeOf, modesOf } from '../behavior/releases.ts'
import { failoverOf, failoverWorkload, hasConsumers } from './types.ts'
import { isControllerFault, isZoneFault } from './zones.ts'

/** Returns the input for the cluster mode, and those of the workload that can affect the scenario. */
export function failoverInputs(scenario: Scenario): Input[] {
  const unusedIds = listUnusedInputIds(scenario)
  const usedInputs = workloadInputsWithRate(failoverWorkload, scenario).filter(({ id }) => !unusedIds.includes(id))
  const workloadInputs = usedInputs.map((input) =>
    input.id === 'replicas' ? alsoStatingReplicationFactor(input) : input,
  )
  return [modeInput, ...workloadInputs]
}

function listUnusedInputIds(scenario: Scenario): string[] {
  const hasZooKeeper = scenario.variants.some((variant) => modeOf(variant) === 'ZooKeeper')
  const hasFaultOfControllers = scenario.world.faults.some((fault) => isZoneFault(fault) || isControllerFault(fault))
  // A combined node is a broker and a controller in one, so the fault of a broker can cause an election too.
  const canControllerFail = hasFaultOfControllers || failoverOf(scenario).combinedNodes

  const unusedIds: string[] = []
  if (!hasZooKeeper) unusedIds.push('tickTime')
  if (!hasConsumers(scenario)) unusedIds.push('coordinator', 'timePerRecord', 'loadTime')
  if (!canControllerFail) unusedIds.push('activeController', 'electionTime', 'electionSpread')
  return unusedIds
}

/**
 * Extends the input for the number of replicas. If the user's files had no usable replication factor, the scenario
 * lists that setting as missing. Entering a number takes it off that list.
 */
function alsoStatingReplicationFactor(input: Input): Input {
  return {
    ...input,
    set(...change) {
      const changed = input.set(...change)
      return withValueGiven(withValueGiven(changed, 'replication.factor'), 'default.replication.factor')
    },
  }
}

const modeInput: Input = {
  id: 'mode',
  label: 'Cluster mode',
  help: 'KRaft is available from Kafka 3.3, and ZooKeeper up to 3.9.',
  // In these functions, `index` is that of a variant. A choice is a pair of a value and its label.
  choices({ variants }, index) {
    const variant = variants[index]
    // The current mode is a choice even if the release lacks it. Each mode is its own label.
    const modes = new Set([...modesOf(variant.kafka), modeOf(variant)])
    return [...modes].map((mode) => [mode, mode])
  },
  get: ({ variants }, index) => modeOf(variants[index]),
  set(scenario, changedIndexes, mode) {
    const variants = scenario.variants.map((variant, index) =>
      changedIndexes.includes(index) ? withMode(variant, mode as Mode) : variant,
    )
    return { ...scenario, variants }
  },
  // This is the place of the value in a scenario’s file.
  path: (_, index) => `variants.${index}.knobs.mode`,
}

/**
 * Returns a variant that runs in this mode. Its switches (`knobs`) only get the mode if it is not the release's
 * default.
 */
export function withMode(variant: Variant, mode: Mode): Variant {
  const { knobs: oldKnobs = {}, ...withoutKnobs } = variant
  const { mode: _oldMode, ...otherKnobs } = oldKnobs
  const defaultMode = modeOf(withoutKnobs)
  const knobs = mode === defaultMode ? otherKnobs : { mode, ...otherKnobs }
  return Object.keys(knobs).length > 0 ? { ...withoutKnobs, knobs } : withoutKnobs
}
