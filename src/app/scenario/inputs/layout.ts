// Chooses the rows and fields of the scenario panel.

import { changedSysctls } from '../../../kafka/kernel/edit.ts'
import { sysctlNames } from '../../../kafka/kernel/sysctls.ts'
import { settingKeysIn } from '../../../kafka/settings/form.ts'
import { componentOf, labOf } from '../../../labs/lab.ts'
import { panelsOf } from '../../../labs/loadPage.ts'
import { basePresetOf } from '../../../scenario/findPreset.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import { worldOf } from '../../../scenario/variantWorld.ts'
import { type Groups, groupVariants, type Input } from './input.ts'
import { settingInput } from './settingInput.ts'
import { worldInput } from './worldInput.ts'

const MAX_INPUTS = 5

export type InputLayout = {
  /** The rows are chosen anew when this changes. */
  readonly key: string
  readonly rows: readonly { readonly name: string; readonly groups: Groups }[]
}

/** The input of that name, or undefined if no variant has it. `listed` names the inputs that are shown with it. */
export function inputOf(scenario: Scenario, name: string, listed: readonly string[] = []): Input | undefined {
  const input = worldInput(scenario, name) ?? settingInput(scenario, name, listed)
  return input?.values.some(Boolean) ? input : undefined
}

/** The preset's inputs, or else the changed values and the lab's usual inputs. Keeps the `previous` rows if it can. */
export function layOutInputs(scenario: Scenario, previous?: InputLayout): InputLayout {
  const { lab, title, world, variants } = scenario
  const key = [lab, title, componentOf(world.workload), ...variants.map(({ kafka }) => kafka)].join()
  const kept = previous?.key === key ? previous.rows : []
  const keptNames = kept.map(({ name }) => name)
  const available = (names: readonly string[]): string[] =>
    [...new Set(names)]
      .filter((name) => panelsOf(scenario)?.inputs?.[name] ?? inputOf(scenario, name))
      .slice(0, MAX_INPUTS)
  const ofPreset = available(basePresetOf(scenario)?.inputs ?? [])
  const needed = ofPreset.length > 0 ? ofPreset : available(changedInputs(scenario))
  const usual = ofPreset.length > 0 ? [] : (labOf(scenario).presets[0].inputs ?? [])
  const canKeep = kept.length > 0 && needed.every((name) => keptNames.includes(name))
  const names = canKeep ? keptNames : available([...needed, ...usual])
  const rows = names.map((name) => {
    const input = inputOf(scenario, name, names)
    return { name, groups: input ? groupVariants(input, kept.find((row) => row.name === name)?.groups) : [] }
  })
  return { key, rows }
}

/** The inputs that differ from a new scenario. Those that also differ between variants come first. */
function changedInputs(scenario: Scenario): string[] {
  const { form } = labOf(scenario)
  const fresh = form.newScenario()
  const component = componentOf(scenario.world.workload)
  const valuesOf = (of: Scenario, name: string): unknown[] =>
    inputOf(of, name)?.values.flatMap((each) => each?.value ?? []) ?? []
  const changed = [
    ...settingKeysIn(scenario).filter((key) =>
      scenario.variants.some(({ config }) => config[component]?.[key] !== undefined),
    ),
    ...scenario.variants.flatMap((_, variant) => {
      const { kernel } = worldOf(scenario, variant)
      return 'release' in kernel ? changedSysctls(kernel).map((sysctl) => sysctlNames[sysctl]) : []
    }),
    ...(scenario.world.nodes.length === fresh.world.nodes.length ? [] : ['nodes']),
    ...['latency', 'service', 'kernel', 'jitter', 'seed', 'until'].filter((name) =>
      valuesOf(scenario, name).some((value) => value !== valuesOf(fresh, name)[0]),
    ),
  ]
  const differs = (name: string): number => Number(new Set(valuesOf(scenario, name)).size > 1)
  return changed.sort((a, b) => differs(b) - differs(a))
}
