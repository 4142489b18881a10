// Finds what becomes of a setting of a file in the system.

import { mayHaveRole } from '../../../../../analysis/configFiles/serverRoles.ts'
import type { Client } from '../../../../../base/kafka/clients.ts'
import { settingInAnyRelease, settingKeysIn } from '../../../../../base/kafka/settings/form.ts'
import { settingIdOf } from '../../../../../base/kafka/settings/librdkafkaKeys.ts'
import { librdkafkaSettingIn, roleOfSetting, type SettingRow } from '../../../../../base/kafka/settings/settings.ts'
import { type Account, accountFor, type GivenSetting } from '../../../../../base/scenario/file/accounts.ts'
import type { Scenario } from '../../../../../base/scenario/scenario.ts'
import type { Source } from './sources.ts'

export type FileSetting = GivenSetting & { readonly source: Source }

const rolesOf = ({ config }: Source): string[] =>
  config.component === 'broker'
    ? (['broker', 'controller'] as const).filter((role) => mayHaveRole(config, role))
    : [config.component]

export const toFileSetting = (source: Source, key: string, value: string): FileSetting => ({
  key,
  value,
  source,
  roles: rolesOf(source),
  isLibrdkafka: source.isLibrdkafka,
})

/** The keys are those of the library that the files are for. */
export function accountsOf(settings: readonly FileSetting[], kafka: string): Account<FileSetting>[] {
  const clientOf = (owner: string): Client =>
    settings.some(({ source }) => source.isLibrdkafka && source.owner === owner) ? 'librdkafka' : 'java'
  const clients = { producer: clientOf('producer'), consumers: clientOf('consumer') }
  return accountFor(settings, { component: 'cluster', kafka, clients, hasConsumers: true })
}

/** The failure of a used setting, if the lab simulates it. */
export function findSimulatedSettingRow(
  system: Scenario,
  { key, given }: Account<FileSetting>,
): SettingRow | undefined {
  if (!settingKeysIn(system).includes(settingIdOf(key))) return undefined
  const isOfLibrdkafka = given.isLibrdkafka && roleOfSetting(settingIdOf(key), 'cluster')
  return isOfLibrdkafka ? librdkafkaSettingIn(key, 'cluster') : settingInAnyRelease(key, 'cluster')
}

/** What would become of a key with any value. */
export const accountOfKey = (source: Source, key: string): Account<FileSetting> =>
  accountsOf([toFileSetting(source, key, '?')], source.config.kafka)[0]
