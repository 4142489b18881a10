// Chooses the client libraries of a system, Java or librdkafka, from the user's files.
//
// A file can show which library it is for, such as by an import. All variants then switch to that library. The settings
// of their previous library are removed, because those were for another application. A file with only `acks=1` fits
// both libraries, so it is read for the library of the other files, or else of the system. If the variants compare the
// 2 libraries, none of them switches, and each gets only the files that its library can read.

import type { ConfigInput } from '../../../../../analysis/configFiles/types.ts'
import { ownerOf, wrapperIn } from '../../../../../analysis/results/applied.ts'
import { type Client, type ClientRole, usesLibrdkafka } from '../../../../../base/kafka/clients.ts'
import type { LibrdkafkaClient } from '../../../../../base/kafka/librdkafka/definitions.ts'
import { setClient } from '../../../../../base/scenario/edit/clients.ts'
import { setSetting } from '../../../../../base/scenario/edit/edit.ts'
import type { Scenario, Variant } from '../../../../../base/scenario/scenario.ts'
import type { ReadFile, Remarks } from './remarks.ts'
import { clientShownBy, type Source } from './sources.ts'

/** A topic or a server has no role. */
const ROLE_BY_COMPONENT: { readonly [component: string]: ClientRole | undefined } = {
  producer: 'producer',
  consumer: 'consumers',
}

/** The keys of `targets` that describe the client of a role, or its file. */
const TARGET_KEYS: { readonly [role in ClientRole]: readonly string[] } = {
  producer: ['producer', 'producerFile', 'producerPlace'],
  consumers: ['consumers', 'consumerFile', 'consumerPlace'],
}

/** Returns the system with the libraries that the sources are for, and notes each switch in `remarks`. */
export function withClientsOf(system: Scenario, sources: readonly Source[], remarks: Remarks): Scenario {
  let changed = withoutEarlierWrapper(system, 'producer', sources, remarks)
  changed = withoutEarlierWrapper(changed, 'consumer', sources, remarks)
  for (const { owner, client, file } of sources) {
    const role = ROLE_BY_COMPONENT[owner]
    if (!role || !client || comparesLibraries(system, role)) continue

    for (const [index, variant] of changed.variants.entries()) {
      if (usesClient(variant, role, client)) continue
      const cleared = withoutSettingsOfRole(changed, index, role)
      const hadSettings = cleared !== changed
      remarks.note(file, describeSwitch(role, client, hadSettings))
      changed = setClient(withTargetClient(cleared, role, client), index, role, client)
    }
  }
  return changed
}

/** Returns whether the library of a variant can read a source. It can if the source does not show its library. */
export function canRead(variant: Variant, { owner, client }: Source): boolean {
  const role = ROLE_BY_COMPONENT[owner]
  if (!role || !client) return true
  return usesClient(variant, role, client)
}

/**
 * Returns a function that tells whether a file is to be read as librdkafka although it shows no library. That needs at
 * least one client in the file, and librdkafka must be expected for each of them.
 */
export function defaultsToLibrdkafka(system: Scenario, files: readonly ReadFile[]): (input: ConfigInput) => boolean {
  return (input) => {
    let hasClient = false
    for (const section of input.sections) {
      const role = ROLE_BY_COMPONENT[section.component]
      if (!role) continue
      if (clientShownBy(input, section) || !isLibrdkafkaExpected(role, system, files)) return false
      hasClient = true
    }
    return hasClient
  }
}

/**
 * Returns whether the files show only librdkafka for a role. If they show no library, all variants must use librdkafka.
 */
function isLibrdkafkaExpected(role: ClientRole, system: Scenario, files: readonly ReadFile[]): boolean {
  const clientsInFiles = files.flatMap(({ input }) => {
    const sections = input.sections.filter(({ component }) => ROLE_BY_COMPONENT[component] === role)
    return sections.map((section) => clientShownBy(input, section))
  })
  if (clientsInFiles.includes('java')) return false
  if (clientsInFiles.includes('librdkafka')) return true
  return system.variants.every((variant) => usesLibrdkafka(variant, role))
}

function usesClient(variant: Variant, role: ClientRole, client: Client): boolean {
  return usesLibrdkafka(variant, role) === (client === 'librdkafka')
}

function comparesLibraries({ variants }: Scenario, role: ClientRole): boolean {
  const librdkafkaCount = variants.filter((variant) => usesLibrdkafka(variant, role)).length
  return librdkafkaCount > 0 && librdkafkaCount < variants.length
}

function describeSwitch(role: ClientRole, client: Client, hadSettings: boolean): string {
  const name = client === 'java' ? 'the Java client' : client
  const sentence = `This file is for ${name}, so the review simulates that client.`
  return hadSettings ? `${sentence} The earlier settings of the ${role} are removed.` : sentence
}

/**
 * Removes a client's settings if they come from a wrapper, which is a library on top of librdkafka, and the files now
 * have such a client without it. The values that the wrapper has set or changed must not pass for that client's.
 */
function withoutEarlierWrapper(
  system: Scenario,
  component: LibrdkafkaClient,
  sources: readonly Source[],
  remarks: Remarks,
): Scenario {
  const role = component === 'producer' ? 'producer' : 'consumers'
  const earlierWrapper = wrapperIn(system, role)
  if (!earlierWrapper) return system
  const clients = sources.filter(({ owner }) => owner === component)
  const newClient = clients.find(({ client }) => client === 'librdkafka')
  const keepsWrapper = clients.some(({ section }) => section.wrapper === earlierWrapper)
  if (!newClient || keepsWrapper) return system

  remarks.note(
    newClient.file,
    `This file is for a different client library, so the earlier settings of the ${role} are removed.`,
  )
  // The client's place names the wrapper, so it is removed too.
  const { [`${component}Place` as const]: _, ...targets } = system.targets ?? {}
  let changed: Scenario = { ...system, targets }
  for (const variant of system.variants.keys()) changed = withoutSettingsOfRole(changed, variant, role)
  return changed
}

/** Returns the system without a variant's settings for a role. It is the same object if there are none. */
function withoutSettingsOfRole(system: Scenario, variant: number, role: ClientRole): Scenario {
  let changed = system
  for (const key of Object.keys(system.variants[variant].config.cluster ?? {})) {
    if (ownerOf(system, key) === role) changed = setSetting(changed, variant, key, undefined)
  }
  return changed
}

/** Makes a client the target of its role, in place of what `targets` says about the one before. Java needs no entry. */
function withTargetClient({ targets = {}, ...system }: Scenario, role: ClientRole, client: Client): Scenario {
  const otherEntries = Object.entries(targets).filter(([key]) => !TARGET_KEYS[role].includes(key))
  const entries = client === 'java' ? otherEntries : [[role, client], ...otherEntries]
  return entries.length > 0 ? { ...system, targets: Object.fromEntries(entries) } : system
}
