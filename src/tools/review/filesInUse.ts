// Keeps track of the files that the user has given to a review in the page, one after another.
//
// A new file replaces the earlier ones for the components that it has. For example, a second producer.properties without
// `acks=1` returns acks to its default. To get there, all files that still count are applied again to the system that the
// first one found. The edits that the user has made in between are then made again.

import { ownerOf } from '../../analysis/results/applied.ts'
import { mergeEdits } from '../../base/core/mergeEdits.ts'
import { formatList } from '../../base/core/text/grammar.ts'
import { declaredSetting, settingKeys } from '../../base/kafka/settings/form.ts'
import { settingIdOf } from '../../base/kafka/settings/librdkafkaKeys.ts'
import { resetSetting } from '../../base/scenario/edit/edit.ts'
import { openOf, withoutOpenSettings } from '../../base/scenario/edit/openSettings.ts'
import { inputOf } from '../../base/scenario/inputs/inputs.ts'
import { componentOf } from '../../base/scenario/labs.ts'
import { parse } from '../../base/scenario/parse/parse.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { ConfigurationFile, ConfiguredSystem, WithConfigurations } from './configured.ts'
import { hasCopiedChanges, withCopiedChanges } from './copiedChanges.ts'
import { withFiles } from './example.ts'
import { entriesOfProposal, ownProposalOf, withProposal } from './proposal.ts'

/** `components` are those for which the file still counts. */
export type FileInUse = ConfigurationFile & { readonly components: readonly string[] }

/** The files, with the system before the first of them, and the system that they have made of it. */
export type FilesInUse = { readonly files: readonly FileInUse[]; readonly before: Scenario; readonly after: Scenario }

/** `inUse` is undefined if no file counts. */
export type FileChange = ConfiguredSystem & { readonly inUse: FilesInUse | undefined }

export const PASTED = 'Pasted text'

/** Returns the system with further files. If nothing can be read from them, it returns the same system. */
export function addFiles(
  system: Scenario,
  inUse: FilesInUse | undefined,
  given: readonly ConfigurationFile[],
  read: WithConfigurations,
): FileChange {
  // Our own changes name only a few settings, so they replace no file.
  if (given.length === 1 && hasCopiedChanges(given[0])) return { ...withCopiedChanges(system, given[0], read), inUse }

  const alone = withFiles(inUse?.before ?? system, given, read)
  const { parts = [] } = alone
  if (parts.length === 0 && alone.problems.length > 0) return { ...alone, system, applied: [], inUse }

  const added = given.map((file): FileInUse => {
    const components = [...new Set(parts.filter((part) => part.file === file.name).map(({ component }) => component))]
    const isNameless = file.name === PASTED && components.length > 0
    return { ...file, components, label: isNameless ? `Pasted ${formatList(components)} settings` : file.name }
  })
  const newComponents = added.flatMap(({ components }) => components)
  const kept = (inUse?.files ?? []).flatMap((file) => {
    const components = file.components.filter((component) => !newComponents.includes(component))
    const isGivenAgain = added.some(({ label }) => label === file.label)
    const counts = file.components.length > 0 ? components.length > 0 : !isGivenAgain
    return counts ? { ...file, components, replaced: [...(file.replaced ?? []), ...newComponents] } : []
  })
  const forget = (each: Scenario): Scenario => withoutSettingsOf(each, newComponents)
  const earlier = { before: forget(inUse?.before ?? system), after: forget(inUse?.after ?? system) }
  const change = applyAgain(forget(system), earlier, [...kept, ...added], read)
  return withoutOutdatedProposals(system, withResetNote(system, inUse, change))
}

/** Names the settings that the new files take back, although no file of this page has set them. A link does not say where its values came from. */
function withResetNote(system: Scenario, inUse: FilesInUse | undefined, change: FileChange): FileChange {
  const section = componentOf(system.world.workload)
  const settingsIn = (each: Scenario | undefined) => (each && !each.example && each.variants[0].config[section]) || {}
  const [beforeFiles, afterFiles, kept] = [inUse?.before, inUse?.after, change.system].map(settingsIn)
  const isFromFile = (key: string, value: unknown): boolean => afterFiles[key] === value && !(key in beforeFiles)
  const entries = Object.entries(settingsIn(system)).filter(([key, value]) => !(key in kept) && !isFromFile(key, value))
  if (entries.length === 0) return change
  const lines = formatList(entries.map(([key, value]) => `${key}=${value}`))
  const note = `The system no longer has ${lines}, because the files do not set that. If it is set elsewhere, such as on the topic, add that file too.`
  return { ...change, notes: [note, ...change.notes] }
}

/** Returns the system as it would be without one of its files. */
export function removeFile(system: Scenario, inUse: FilesInUse, file: FileInUse, read: WithConfigurations): FileChange {
  return applyAgain(
    system,
    inUse,
    inUse.files.filter((other) => other !== file),
    read,
  )
}

function applyAgain(
  system: Scenario,
  { before, after }: Omit<FilesInUse, 'files'>,
  files: readonly FileInUse[],
  read: WithConfigurations,
): FileChange {
  const configured =
    files.length > 0 ? withFiles(before, files, read) : { system: before, applied: [], notes: [], problems: [] }
  const edited = mergeEdits(after, system, configured.system)
  // An edit may not fit the new files, such as a minimum ISR above their replicas.
  const fits = 'scenario' in parse(edited)
  const inUse = files.length > 0 ? { files, before, after: configured.system } : undefined
  return { ...configured, system: fits ? edited : configured.system, inUse }
}

/** A proposed value was chosen against today's. So it is dropped if the files have changed that. */
function withoutOutdatedProposals(before: Scenario, change: FileChange): FileChange {
  let { system, notes } = change
  for (const variant of system.variants.keys()) {
    const proposal = ownProposalOf(system, variant) ?? []
    const valueIn = (scenario: Scenario, id: string) => inputOf(scenario, id)?.get(scenario, variant)
    const outdated = proposal.filter(({ id }) => valueIn(before, id) !== valueIn(change.system, id))
    if (outdated.length === 0) continue
    const remaining = proposal.filter((entry) => !outdated.includes(entry))
    system = withProposal(system, variant, remaining.length > 0 ? remaining : undefined)
    const entries = formatList(entriesOfProposal(outdated))
    notes = [...notes, `Your proposal no longer has ${entries}, because the files have changed today’s value.`]
  }
  return { ...change, system, notes }
}

/** Returns whether a file of one of these components decides a setting, also by leaving it out. */
function isDecidedBy(components: readonly string[], system: Scenario, key: string): boolean {
  const owner = ownerOf(system, key)
  if (owner === 'producer') return components.includes('producer')
  if (owner === 'consumers') return components.includes('consumer')
  const id = settingIdOf(key)
  const owners = (settingKeys.includes(id) && declaredSetting(id).owners) || []
  // A topic or a controller without a setting says nothing about the value that the brokers have for it.
  return owners.includes('broker') ? components.includes('broker') : owners.some((each) => components.includes(each))
}

/** A component has no other settings than those of its file. A link can have some from a file that this page never saw. */
function withoutSettingsOf(system: Scenario, components: readonly string[]): Scenario {
  // The first files replace all settings of the example anyway.
  if (system.example) return system
  const isReplaced = (key: string): boolean => isDecidedBy(components, system, key)
  const section = componentOf(system.world.workload)
  const keys = system.variants.flatMap(({ config }) => Object.keys(config[section] ?? {})).filter(isReplaced)
  const settled = openOf(system).filter(({ key }) => isReplaced(key))
  return keys.reduce((each, key) => resetSetting(each, key), withoutOpenSettings(system, settled))
}
