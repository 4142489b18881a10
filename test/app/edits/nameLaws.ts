// What holds for the title and the names of the variants after any edit of an example.

import { describeValue, variantName } from '../../../src/analysis/results/headline/variantNames.ts'
import { isEqual } from '../../../src/base/core/isEqual.ts'
import { capitalize } from '../../../src/base/core/text/grammar.ts'
import { releaseName } from '../../../src/base/kafka/releases.ts'
import { settingKeys } from '../../../src/base/kafka/settings/form.ts'
import { faultKindOf, nameFaultSubject } from '../../../src/base/scenario/faultFields.ts'
import { nameFault } from '../../../src/base/scenario/faultTexts.ts'
import { sourcePresetOf } from '../../../src/base/scenario/findPreset.ts'
import { inputsOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { labOf } from '../../../src/base/scenario/labs.ts'
import { worldOf } from '../../../src/base/scenario/variantWorld.ts'
import type { Screen } from './screen.ts'

const faultsIn = (scenario, variant: number) => worldOf(scenario, variant).faults.filter(({ on }) => on)

/** The example's title needs the example's faults and steps. Any other title names only faults and nodes that occur. */
export function untrueTitle({ title, run: { scenario } }: Screen): string[] {
  const example = sourcePresetOf(scenario).scenario
  // A fault of a node that the user has removed is no part of the run, and a note says so.
  const faultsOfRun = (of, variant) => faultsIn(of, variant).filter(({ node }) => node < of.world.nodes.length)
  const situationOf = (of) => [of.world.workload.schedule, of.variants.map((_, variant) => faultsOfRun(of, variant))]
  // "The topic does not exist" is also the name of that example's fault.
  const faultNames = scenario.world.faults.map((fault) =>
    capitalize(nameFault(fault, scenario.world.nodes, scenario.lab)),
  )
  const namesAFault = faultNames.some((name) => title.startsWith(name))
  if (title.startsWith(example.title) && !namesAFault)
    return isEqual(situationOf(example), situationOf(scenario)) ? [] : [`The title outlives its situation: ${title}`]
  const lacking = labOf(scenario).steps ? lackingSteps(title, scenario) : lackingFaults(title.toLowerCase(), scenario)
  return lacking.map((what) => `The title names ${what}, which the scenario lacks: ${title}`)
}

function lackingSteps(title: string, { world }): string[] {
  const crashed = /([ABC](?:, [ABC]| and [ABC])*) crash/.exec(title)?.[1].match(/[ABC]/g) ?? []
  return crashed
    .filter((broker) => !world.workload.schedule.includes(`c ${broker}`))
    .map((broker) => `a crash of ${broker}`)
}

function lackingFaults(title: string, scenario): string[] {
  const faults = scenario.variants.flatMap((_, variant) => faultsIn(scenario, variant))
  const hosts = faults.flatMap((fault) => {
    const subject = nameFaultSubject(fault, scenario.world.nodes, scenario.lab)
    return fault.peer === undefined ? [subject] : [subject, `controller ${fault.peer + 1}`]
  })
  const namedHosts = title.match(/\b(broker \d+|consumer \d+|controller \d+)\b/g) ?? []
  const labels = faults.map(({ kind }) => faultKindOf(scenario, kind).label.toLowerCase())
  // "Closes" is a part of "closes without leaving".
  const otherLabels = Object.values(labOf(scenario).faults)
    .map(({ label }) => label.toLowerCase())
    .filter((label) => !labels.some((own) => own.includes(label)))
  return [
    ...namedHosts.filter((host) => !hosts.includes(host)),
    ...otherLabels.filter((label) => title.includes(label)),
  ]
}

/** Returns the values in which two variants differ. A default that comes with a release is part of the release. */
function listDifferences(scenario, pair: number[]) {
  const variants = pair.map((variant) => scenario.variants[variant])
  const isSet = (input): boolean =>
    !input.keyIn ||
    variants.some(({ config, world }) =>
      settingKeys.includes(input.id) ? JSON.stringify(config).includes(`${input.id}"`) : world?.kernel,
    )
  const values = inputsOf(scenario)
    // The examples set a maximum only to keep its timeout constant.
    .filter((input) => !input.isShared && isSet(input) && !input.id.endsWith('.max.ms'))
    .map((input) => ({ input, values: pair.map((variant) => input.get(scenario, variant)) }))
    .filter(({ values: [first, second] }) => first !== undefined && second !== undefined && first !== second)
  const faults = pair.map((variant) => faultsIn(scenario, variant))
  const ownFaults = faults.map((own, n) => own.filter((fault) => !faults[1 - n].some((other) => isEqual(other, fault))))
  return { releases: variants.map(({ kafka }) => kafka), values, ownFaults }
}

/** The example's names need the example's differences. Any other names state each difference, or count it. */
export function hiddenDifferences({ run: { scenario }, compared }: Screen): string[] {
  if (compared[1] === undefined) return []
  const pair = [...compared]
  const names = pair.map((variant) => variantName(scenario, variant))
  const { releases, values, ownFaults } = listDifferences(scenario, pair)
  const example = sourcePresetOf(scenario).scenario
  const summarize = (differences) => [
    differences.releases,
    differences.values.map(({ input, values }) => [input.id, values]),
    differences.ownFaults.map((faults) => faults.map(({ kind, node }) => [kind, node])),
  ]
  const isAsInExample = isEqual(summarize({ releases, values, ownFaults }), summarize(listDifferences(example, pair)))
  const hasNamesOfExample = pair.every((variant, n) => variantName(example, variant) === names[n])
  if ((isAsInExample && hasNamesOfExample) || names.some((name) => /more differences/.test(name))) return []

  const hidden: string[] = []
  if (releases[0] !== releases[1] && !names.every((name, n) => name.includes(releaseName(releases[n]))))
    hidden.push('the release')
  const statesValue = (input, n: number): boolean =>
    [input.id.replace('request.required.', ''), input.label].some((word) =>
      names[n].toLowerCase().includes(word.toLowerCase()),
    ) || names[n].includes(describeValue(input, input.get(scenario, pair[n]), []))
  for (const { input } of values) if (!statesValue(input, 0) && !statesValue(input, 1)) hidden.push(input.id)
  const namesFault = (name: string, fault): boolean => {
    const { asVariant, noun = 'fault' } = faultKindOf(scenario, fault.kind)
    return name.includes(asVariant ?? noun) || name.includes(nameFault(fault, scenario.world.nodes, scenario.lab))
  }
  if (!ownFaults.every((faults, n) => faults.every((fault) => namesFault(names[n], fault)))) hidden.push('a fault')
  return hidden.map((what) => `The names hide ${what}: ${names.join(' / ')}`)
}
