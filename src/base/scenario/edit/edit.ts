// Scenario edits. Each edit is a pure function that returns a new scenario, so undo only has to restore the previous
// one. Edits never fail: they ignore a missing variant or fault, and never remove the last broker or variant. They do
// not validate values, which is the job of `parse`.

import type { Clients } from '../../kafka/clients.ts'
import { releaseName } from '../../kafka/releases.ts'
import { settingIdOf, toLibrdkafkaValue } from '../../kafka/settings/librdkafkaKeys.ts'
import { settingOf, simulatedChoices } from '../../kafka/settings/settings.ts'
import type { Component, Config, Value } from '../../kafka/settings/types.ts'
import { validateValue } from '../../kafka/settings/valueValidation.ts'
import type { Node, NodesField } from '../declared/nodes.ts'
import type { PresentedStep, View } from '../declared/view.ts'
import { nodeLimitOf, normalizeFault } from '../faultFields.ts'
import type { Fault } from '../faults.ts'
import { componentOf, labOf } from '../labs.ts'
import { limits } from '../limits.ts'
import { PROPOSAL_NAMES } from '../proposalNames.ts'
import { endOf, type Patch, type Scenario, type Variant, type World } from '../scenario.ts'
import { clientRolesOf, isSwitchOfOtherClient, storedClients, withAutomaticNames } from '../variantClients.ts'
import { translatedValues, type Values } from './clientSettings.ts'
import { withValueGiven } from './openSettings.ts'
import { withKeysOf } from './renamedSettings.ts'

/** A copy with the change applied and undefined fields removed. */
export function withChange<T extends object>(of: T, change: Patch<T>): T {
  const entries = Object.entries({ ...of, ...change }).filter(([, value]) => value !== undefined)
  return Object.fromEntries(entries) as T
}

const replaced = <T>(list: readonly T[], index: number, item: T): readonly T[] =>
  list.map((old, i) => (i === index ? item : old))
const without = <T>(list: readonly T[], index: number): readonly T[] => list.filter((_, i) => i !== index)

function editVariant(scenario: Scenario, index: number, edit: (variant: Variant) => Variant): Scenario {
  const variant = scenario.variants[index]
  return variant ? { ...scenario, variants: replaced(scenario.variants, index, edit(variant)) } : scenario
}

/** Sets fields of the shared world. If the client type changes, the settings that the new client has carry over. */
export function setWorld(scenario: Scenario, change: Partial<World>): Scenario {
  const world = { ...scenario.world, ...change }
  const before = componentOf(scenario.world.workload)
  const after = componentOf(world.workload)
  if (before === after) return { ...scenario, world }
  const roles = clientRolesOf({ ...scenario, world })
  const variants = scenario.variants.map((old) => {
    const variant = withClients(old, storedClients(roles, old.clients, scenario.targets), before)
    return withSettingValues(withSwitchesOfClient(variant, scenario), after, withParked(variant, before))
  })
  return withNamesOfClients(scenario, { ...scenario, world, variants })
}

export const setTitle = (scenario: Scenario, title: string): Scenario => ({ ...scenario, title })
/** Chooses the measure that variants are compared on. Undefined leaves the choice to the results. */
export const setMeasure = (scenario: Scenario, measure: string | undefined): Scenario =>
  withChange(scenario, { measure })

/** Sets what a sweep varies and what it requires. An empty list is removed. */
export function setQuestion(scenario: Scenario, change: Pick<Scenario, 'vary' | 'requirements'>): Scenario {
  const lists = Object.entries(change).map(([key, texts]) => [key, texts.length > 0 ? texts : undefined])
  return withChange(scenario, Object.fromEntries(lists))
}

/** Changes the failures of a review. An empty list is removed. */
export function setReviewFailures(scenario: Scenario, change: NonNullable<Scenario['review']>): Scenario {
  const { without, with: added, lengths, own, ifFailing } = { ...scenario.review, ...change }
  const lists = Object.entries({ without, with: added, lengths, own, ifFailing }).filter(([, texts]) => texts?.length)
  return withChange(scenario, { review: lists.length > 0 ? Object.fromEntries(lists) : undefined })
}

export const setProposals = (scenario: Scenario, proposals: NonNullable<Scenario['proposals']>): Scenario =>
  withChange(scenario, { proposals: proposals.length > 0 ? proposals : undefined })

export const setSteps = (scenario: Scenario, steps: readonly PresentedStep[]): Scenario =>
  withChange(scenario, { steps: steps.length > 0 ? steps : undefined })

export const setSeed = (scenario: Scenario, seed: number): Scenario => ({ ...scenario, seed })

/** Sets the last instant of the run, and drops view state beyond it. */
export const setUntil = (scenario: Scenario, until: Scenario['until']): Scenario => fitView({ ...scenario, until })

/** Sets the view state. Undefined clears it. */
export function setView(scenario: Scenario, view: View | undefined): Scenario {
  return withChange(scenario, {
    view: view && Object.values(view).some((value) => value !== undefined) ? withChange(view, {}) : undefined,
  })
}

/** Drops the parts of the view that are beyond the end of the run. */
function fitView(scenario: Scenario): Scenario {
  const { view } = scenario
  const until = endOf(scenario)
  if (!view) return scenario
  const inside = (at: number | undefined) => (at !== undefined && at <= until ? at : undefined)
  const cut = view.to !== undefined && view.to > until
  const range = cut ? { from: undefined, to: undefined } : { from: inside(view.from) }
  const brush = view.brush && view.brush[1] <= until ? view.brush : undefined
  return setView(scenario, withChange(view, { ...range, playhead: inside(view.playhead), brush }))
}

/**
 * Updates the view and the proposals after variants moved. `moved` returns a variant's new index, or undefined if it was
 * removed. Clears the selection, which could now refer to another event. Clears a pair if either of its variants was removed.
 */
export function withVariantsMoved(scenario: Scenario, moved: (variant: number) => number | undefined): Scenario {
  const { view, steps = [] } = scenario
  const movedPair = (pair: View['overlay']): View['overlay'] => {
    const [first, second] = (pair ?? []).map(moved)
    return first === undefined || second === undefined ? undefined : [first, second]
  }
  const movedView = (old: View): View =>
    withChange(old, { selected: undefined, overlay: movedPair(old.overlay), compared: movedPair(old.compared) })
  const movedSteps = steps.map((step) => (step.view && !step.values ? { ...step, view: movedView(step.view) } : step))
  const movedProposals = (scenario.proposals ?? []).flatMap((proposal) => {
    const variant = moved(proposal.variant)
    return variant === undefined ? [] : { ...proposal, variant }
  })
  return setView(setSteps(setProposals(scenario, movedProposals), movedSteps), view && movedView(view))
}

// Variants.

const configOf = (values: Values, component: Component): Config =>
  Object.keys(values).length > 0 ? { [component]: values } : {}

const componentIn = ({ world }: Scenario): Component => componentOf(world.workload)

/**
 * Sets a variant's setting. Undefined resets it to Kafka's default. If the release lacks the setting, the value is kept
 * in `parked`. For librdkafka, an id that it has under another name takes the value in Java's unit.
 */
export function setSetting(scenario: Scenario, variant: number, key: string, value: Value | undefined): Scenario {
  const component = componentIn(scenario)
  const storedKeyIn = (of: Variant): string => settingOf(of, key, component)?.key ?? key
  const changed = editVariant(scenario, variant, (old) => {
    const stored = storedKeyIn(old)
    const converted = stored === key || value === undefined ? value : toLibrdkafkaValue(key, value)
    return withSettingValues(old, component, { ...withParked(old, component), [stored]: converted })
  })
  return changed.variants.every((each) => storedKeyIn(each) in (each.config[component] ?? {}))
    ? withValueGiven(withValueGiven(changed, key), settingIdOf(key))
    : changed
}

/** Resets all settings of a variant to Kafka's defaults, and clears `parked`. */
export const resetSettings = (scenario: Scenario, variant: number): Scenario =>
  editVariant(scenario, variant, (old) => withSettingValues(old, componentIn(scenario), {}))

/** Sets one key back to Kafka's default in every variant. */
export const resetSetting = (scenario: Scenario, key: string): Scenario =>
  scenario.variants.reduce((edited, _, i) => setSetting(edited, i, key, undefined), scenario)

const withParked = (variant: Variant, component: Component): Values => ({
  ...variant.parked?.[component],
  ...variant.config[component],
})

/**
 * The variant with these values. Settings that its release has go into `config`. The rest go into `parked`, so no user
 * input is lost.
 */
function withSettingValues(
  variant: Variant,
  component: Component,
  values: { readonly [key: string]: Value | undefined },
): Variant {
  const set = Object.entries(values).filter((entry): entry is [string, Value] => entry[1] !== undefined)
  const applies = ([key]: [string, Value]) => settingOf(variant, key, component)?.key === key
  const parked = Object.fromEntries(set.filter((entry) => !applies(entry)))
  const config = configOf(Object.fromEntries(set.filter(applies)), component)
  return withChange(variant, {
    config,
    parked: Object.keys(parked).length > 0 ? configOf(parked, component) : undefined,
  })
}

/** The variant with other clients, and its values under their keys. */
export function withClients(variant: Variant, clients: Clients | undefined, component: Component): Variant {
  const changed = withChange(variant, { clients })
  const values = translatedValues(withParked(variant, component), variant, changed, component)
  return withSettingValues(changed, component, values)
}

/** Renews the automatic names if the edit can have changed them. Those of Java clients alone follow only the release. */
export const withNamesOfClients = (before: Scenario, after: Scenario): Scenario =>
  [...before.variants, ...after.variants].some(({ clients }) => clients) ? withAutomaticNames(after) : after

/**
 * Changes a variant's release. Values of settings that it lacks are kept in `parked` until a release has them again.
 * A renamed setting keeps its value. Switches that the release lacks are removed.
 */
export function setKafkaRelease(scenario: Scenario, variant: number, kafka: string): Scenario {
  const changed = editVariant(scenario, variant, (whole) => {
    const old = withSwitchesOf(whole, kafka, scenario)
    // `renameOutdatedVariants` drops longer names that the new release makes wrong.
    const name = old.name === releaseName(old.kafka) ? releaseName(kafka) : old.name
    const component = componentIn(scenario)
    const values = withKeysOf(kafka, withParked(old, component), component)
    return withSettingValues({ ...old, kafka, name }, component, withoutLaterChoices(values, kafka, component))
  })
  return withNamesOfClients(scenario, changed)
}

/** Leaves out a choice that a release does not have yet, such as cooperative rebalancing before Kafka 2.4. */
function withoutLaterChoices(values: Values, kafka: string, component: Component): Values {
  const isAvailable = ([key, value]: [string, Value]): boolean => {
    const row = key in simulatedChoices ? settingOf(kafka, key, component) : undefined
    return !row || validateValue(row, value).verdict !== 'rejected'
  }
  return Object.fromEntries(Object.entries(values).filter(isAvailable))
}

const withSwitchesOfClient = (variant: Variant, scenario: Scenario): Variant =>
  variant.clients ? withSwitchesOf(variant, variant.kafka, scenario) : variant

/** The variant with only the switches that the release and its client have. */
export function withSwitchesOf(variant: Variant, kafka: string, scenario: Scenario): Variant {
  const there = Object.keys(labOf(scenario).behaviorOf(kafka))
  const kept = Object.entries(variant.knobs ?? {}).filter(
    ([name]) => there.includes(name) && !isSwitchOfOtherClient(scenario, variant, name),
  )
  return withChange(variant, {
    knobs: kept.length > 0 ? (Object.fromEntries(kept) as NonNullable<Variant['knobs']>) : undefined,
  })
}

/** Renames a variant. A proposal stays a proposal under any name. */
export function setVariantName(scenario: Scenario, variant: number, name: string): Scenario {
  return editVariant(scenario, variant, (old) => {
    const losesProposalName = PROPOSAL_NAMES.includes(old.name) && !PROPOSAL_NAMES.includes(name)
    return losesProposalName ? { ...old, name, proposal: true } : { ...old, name }
  })
}

/** Sets a variant's overrides of the shared world. Undefined removes an override. */
export function setVariantWorld(
  scenario: Scenario,
  variant: number,
  change: Patch<NonNullable<Variant['world']>>,
): Scenario {
  return editVariant(scenario, variant, (old) => {
    const world = withChange(old.world ?? {}, change)
    return withChange(old, { world: Object.keys(world).length > 0 ? world : undefined })
  })
}

/** Overrides behavior switches in a variant. Undefined restores the release's value. */
export function setSwitchOverrides(
  scenario: Scenario,
  variant: number,
  change: Patch<NonNullable<Variant['knobs']>>,
): Scenario {
  return editVariant(scenario, variant, (old) => {
    const knobs = withChange(old.knobs ?? {}, change)
    return withChange(old, { knobs: Object.keys(knobs).length > 0 ? knobs : undefined })
  })
}

/** Adds a variant with the release's defaults, unless the variant limit is reached. */
export function addVariant(scenario: Scenario, kafka: string): Scenario {
  if (scenario.variants.length >= limits.variants) return scenario
  const clients = storedClients(clientRolesOf(scenario), undefined, scenario.targets)
  const added: Variant = { name: releaseName(kafka), kafka, ...(clients && { clients }), config: {} }
  return withNamesOfClients(scenario, { ...scenario, variants: [...scenario.variants, added] })
}

/** Inserts a copy after a variant, unless the variant limit is reached. */
export function copyVariant(scenario: Scenario, index: number): Scenario {
  const variant = scenario.variants[index]
  if (!variant || scenario.variants.length >= limits.variants) return scenario
  const copied = { ...scenario, variants: scenario.variants.toSpliced(index + 1, 0, variant) }
  return withVariantsMoved(copied, (old) => (old > index ? old + 1 : old))
}

// Brokers.

/** Sets fields of a broker. `membership: undefined` means that the client knows it and metadata lists it. */
export function setNode(scenario: Scenario, index: number, change: Patch<Node>): Scenario {
  const node = scenario.world.nodes[index]
  const { nodes } = scenario.world
  return node ? setWorld(scenario, { nodes: replaced(nodes, index, withChange(node, change)) }) : scenario
}

/**
 * Sets the number of brokers by adding or removing them at the end. New brokers are bootstrap servers. The faults of a
 * removed broker are kept, and apply again if it is added back.
 */
export function setNodeCount(scenario: Scenario, count: number): Scenario {
  const { nodes } = scenario.world
  const wanted = Math.max(1, Math.min(nodeLimitOf(labOf(scenario)), Math.trunc(count) || 1))
  if (wanted >= nodes.length) return setWorld(scenario, { nodes: withAddedNodes(nodes, wanted, labOf(scenario).nodes) })
  let edited = scenario
  for (let last = nodes.length - 1; last >= wanted; last--) edited = removeNode(edited, last)
  return edited
}

function withAddedNodes(nodes: readonly Node[], count: number, list: NodesField): readonly Node[] {
  const all = [...nodes]
  while (all.length < count) all.push(list.fresh(unusedNodeNumber(all, list)))
  return all
}

/** The number for a new broker's name: its position, or the next number that is not in use. */
function unusedNodeNumber(nodes: readonly Node[], list: NodesField): number {
  let n = nodes.length + 1
  while (nodes.some(({ name }) => name === list.fresh(n).name)) n++
  return n
}

/**
 * Removes a broker, unless it is the only one. Later brokers move up with their faults. Its own faults move to the
 * freed last index, and apply to the next broker that is added. If the client tried it first, it now tries the first
 * bootstrap server.
 */
export function removeNode(scenario: Scenario, index: number): Scenario {
  const { nodes, faults, workload, firstBroker } = scenario.world
  if (nodes.length < 2 || index < 0 || index >= nodes.length) return scenario
  const left = without(nodes, index)
  const known = left.some(({ bootstrap }) => bootstrap)
  const rest = known ? left : left.map((node) => ({ ...node, bootstrap: true }))
  const moved = (node: number): number => {
    if (node === index) return nodes.length - 1
    return node > index && node < nodes.length ? node - 1 : node
  }
  return setWorld(scenario, {
    nodes: rest,
    faults: faults.map((fault) => ({ ...fault, node: moved(fault.node) })),
    workload: labOf(scenario).withNodesMoved?.(workload, moved, rest) ?? workload,
    ...(firstBroker !== undefined && {
      firstBroker: firstBroker === index ? rest.findIndex(({ bootstrap }) => bootstrap) : moved(firstBroker),
    }),
  })
}

// Faults.

/** Appends a fault, unless the fault limit is reached. */
export function addFault(scenario: Scenario, fault: Fault): Scenario {
  const { faults } = scenario.world
  return faults.length < limits.faults
    ? setWorld(scenario, { faults: [...faults, normalizeFault(labOf(scenario), fault)] })
    : scenario
}

/**
 * Appends a copy of a fault, enabled in the same variants, unless the fault limit is reached. `change` sets fields of
 * the copy, such as its broker or start time.
 */
export function copyFault(scenario: Scenario, index: number, change: Patch<Fault> = {}): Scenario {
  const { faults } = scenario.world
  const fault = faults[index]
  if (!fault || faults.length >= limits.faults) return scenario
  return editFaultOverrides(addFault(scenario, withChange(fault, change)), (switches) => {
    const own = switches.find(([switched]) => switched === index)
    return own ? [...switches, [faults.length, own[1]]] : switches
  })
}

/** Changes fields of a fault. `until: undefined` makes it permanent. */
export function updateFault(scenario: Scenario, index: number, change: Patch<Fault>): Scenario {
  const { faults } = scenario.world
  const fault = faults[index]
  return fault
    ? setWorld(scenario, {
        faults: replaced(faults, index, normalizeFault(labOf(scenario), withChange(fault, change))),
      })
    : scenario
}

/** Moves a fault to a new start time and keeps its duration. */
export function moveFault(scenario: Scenario, index: number, at: number): Scenario {
  const fault = scenario.world.faults[index]
  if (!fault) return scenario
  const start = Math.max(0, Math.round(at) || 0)
  return updateFault(scenario, index, {
    at: start,
    ...(fault.until !== undefined && { until: start + fault.until - fault.at }),
  })
}

/** `fault.2` in an input's id, and `faults 1 and 2` in a requirement. */
const FAULT_NUMBERS = /fault\.\d+|faults?\s*\d(?:[\d\s,+]|and)*/gi

/** Removes a fault, the variants' overrides of it, and the parts of a sweep or a review that name it. */
export function removeFault(scenario: Scenario, index: number): Scenario {
  const { faults } = scenario.world
  if (!faults[index]) return scenario
  const renumbered = (texts: readonly string[] = []): string[] =>
    texts.flatMap((text) => {
      let isNamed = false
      const changed = text.replace(FAULT_NUMBERS, (numbers) =>
        numbers.replace(/\d+/g, (n) => {
          isNamed ||= Number(n) === index + 1
          return Number(n) > index + 1 ? String(Number(n) - 1) : n
        }),
      )
      return isNamed ? [] : changed
    })
  const rest = setQuestion(setReviewFailures(scenario, { own: renumbered(scenario.review?.own) }), {
    vary: renumbered(scenario.vary),
    requirements: renumbered(scenario.requirements),
  })
  return editFaultOverrides(setWorld(rest, { faults: without(faults, index) }), (switches) =>
    switches
      .filter(([switched]) => switched !== index)
      .map(([switched, on]) => [switched > index ? switched - 1 : switched, on]),
  )
}

/** Enables or disables a fault in one variant. Undefined removes the override. */
export function setVariantFault(scenario: Scenario, variant: number, fault: number, on: boolean | undefined): Scenario {
  if (!scenario.world.faults[fault]) return scenario
  const others = (scenario.variants[variant]?.world?.faults ?? []).filter(([switched]) => switched !== fault)
  const all = on === undefined ? others : [...others, [fault, on] as const].sort(([a], [b]) => a - b)
  return setVariantWorld(scenario, variant, { faults: all.length > 0 ? all : undefined })
}

type FaultOverrides = NonNullable<NonNullable<Variant['world']>['faults']>

/** Applies `edit` to the fault overrides of every variant. */
function editFaultOverrides(scenario: Scenario, edit: (switches: FaultOverrides) => FaultOverrides): Scenario {
  return scenario.variants.reduce((edited, { world }, i) => {
    if (!world?.faults) return edited
    const switches = edit(world.faults)
    return setVariantWorld(edited, i, { faults: switches.length > 0 ? switches : undefined })
  }, scenario)
}
