// Chooses the client libraries of a system from its files.
//
// A file can show which library it is for, such as by an import. All variants then switch to that library. The settings
// of their previous library are removed, because those were for another application. A file with only `acks=1` fits both
// libraries, so it is read for the library of the other files, or else of the system. If the variants compare the 2
// libraries, none of them switches, and each gets only the files that its library can read.

import type { ConfigInput } from '../../../../analysis/doctor/input/types.ts'
import { ownerOf, wrapperIn } from '../../../../analysis/results/applied.ts'
import { type Client, type ClientRole, usesLibrdkafka } from '../../../../base/kafka/clients.ts'
import { setClient } from '../../../../base/scenario/edit/clients.ts'
import { setSetting } from '../../../../base/scenario/edit/edit.ts'
import type { Scenario, Variant } from '../../../../base/scenario/scenario.ts'
import type { ReadFile, Remarks } from './remarks.ts'
import { clientShownBy, type Source } from './sources.ts'

const roles: { readonly [component: string]: ClientRole | undefined } = { producer: 'producer', consumer: 'consumers' }

/**
 * Returns a function that tells whether a file that fits both libraries is read as librdkafka. It is if the other files
 * show only librdkafka for each of its roles. For a role whose library no file shows, all variants must use librdkafka.
 */
export function defaultsToLibrdkafka(system: Scenario, files: readonly ReadFile[]): (input: ConfigInput) => boolean {
  const hasLibrdkafka = (role: ClientRole): boolean => {
    const shown = files.flatMap(({ input }) =>
      input.sections.flatMap((section) => (roles[section.component] === role && clientShownBy(input, section)) || []),
    )
    return shown.length > 0 ? !shown.includes('java') : system.variants.every((each) => usesLibrdkafka(each, role))
  }
  return (input) => {
    const clients = input.sections.flatMap((section) => {
      const role = roles[section.component]
      return role ? { section, role } : []
    })
    return (
      clients.length > 0 && clients.every(({ section, role }) => !clientShownBy(input, section) && hasLibrdkafka(role))
    )
  }
}

export function canRead(variant: Variant, { owner, client }: Source): boolean {
  const role = roles[owner]
  return !role || !client || usesLibrdkafka(variant, role) === (client === 'librdkafka')
}

function withoutSettingsOf(system: Scenario, variant: number, role: ClientRole): Scenario {
  const own = Object.keys(system.variants[variant].config.cluster ?? {}).filter((key) => ownerOf(system, key) === role)
  return own.reduce((changed, key) => setSetting(changed, variant, key, undefined), system)
}

/** The keys of `targets` that describe the client of a role, or its file. */
const targetKeys: { readonly [role in ClientRole]: readonly string[] } = {
  producer: ['producer', 'producerFile', 'producerPlace'],
  consumers: ['consumers', 'consumerFile', 'consumerPlace'],
}

/** Makes a client the default of its role, in place of what `targets` says about the one before. */
function withTarget({ targets = {}, ...system }: Scenario, role: ClientRole, client: Client): Scenario {
  const others = Object.entries(targets).filter(([key]) => !targetKeys[role].includes(key))
  const all = client === 'java' ? others : [[role, client], ...others]
  return all.length > 0 ? { ...system, targets: Object.fromEntries(all) } : system
}

/** The values that a wrapper has set or changed must not pass for those of a consumer without that wrapper. */
function withoutEarlierWrapper(system: Scenario, sources: readonly Source[], remarks: Remarks): Scenario {
  const consumers = sources.filter(({ owner }) => owner === 'consumer')
  const wrapper = wrapperIn(system, 'consumers')
  const other = consumers.find(({ client }) => client === 'librdkafka')
  if (!wrapper || !other || consumers.some(({ section }) => section.wrapper === wrapper)) return system
  remarks.note(other.file, 'It is for another client, so the earlier settings of the consumers are removed.')
  const { consumerPlace: _, ...targets } = system.targets ?? {}
  return system.variants.reduce<Scenario>((changed, _, variant) => withoutSettingsOf(changed, variant, 'consumers'), {
    ...system,
    targets,
  })
}

export function withClientsOf(system: Scenario, sources: readonly Source[], remarks: Remarks): Scenario {
  let changed = withoutEarlierWrapper(system, sources, remarks)
  for (const { owner, client, file } of sources) {
    const role = roles[owner]
    if (!role || !client) continue
    const comparesLibraries = new Set(system.variants.map((each) => usesLibrdkafka(each, role))).size > 1
    if (comparesLibraries) continue
    for (const [variant, own] of changed.variants.entries()) {
      if (usesLibrdkafka(own, role) === (client === 'librdkafka')) continue
      const cleared = withoutSettingsOf(changed, variant, role)
      const name = client === 'java' ? 'the Java client' : client
      const replaces = cleared === changed ? '' : ` The earlier settings of the ${role} are removed.`
      remarks.note(file, `It is for ${name}, so the review simulates that.${replaces}`)
      changed = setClient(withTarget(cleared, role, client), variant, role, client)
    }
  }
  return changed
}
