import { useRef } from 'react'
import { type Owner, ownerOf, realKeyOf } from '../../analysis/results/applied.ts'
import { variantName } from '../../analysis/results/headline/variantNames.ts'
import { formatCount, formatList } from '../../base/core/text/grammar.ts'
import { withoutPrefix } from '../../base/kafka/settings/consumerKeys.ts'
import { documentedKeyOf } from '../../base/kafka/settings/librdkafkaKeys.ts'
import type { Value } from '../../base/kafka/settings/types.ts'
import { setSetting } from '../../base/scenario/edit/edit.ts'
import { componentOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { useFocusAfterRemoval } from '../controls/focus.ts'
import { Icon } from '../controls/Icon.tsx'
import { Menu } from '../controls/Menu.tsx'
import { DottedName } from '../controls/RichTextView.tsx'
import { edit } from '../state/edits.ts'
import { openSettings } from '../state/panels.ts'

/** `described` are the variants whose settings it lists. */
type Props = { readonly system: Scenario; readonly described: readonly number[] }

/** `statedKeys` are the settings that the sentence has already named. */
type SummaryProps = Props & { readonly statedKeys: readonly string[]; readonly omitsDiffering?: boolean | undefined }

type OwnSetting = { readonly key: string; readonly value: Value; readonly variant: number; readonly owner: Owner }

/** Up to this many settings stand in the sentence itself. */
const MAX_NAMED = 2

/** `3 settings are configured.` The number opens their list. It includes those that only state a default. */
export function OwnSettings({ system, described, statedKeys, omitsDiffering }: SummaryProps) {
  const settings = settingsOf(system, described).filter(
    (setting) => !omitsDiffering || isInAllVariants(system, setting),
  )
  const count = new Set(settings.map(({ key }) => key)).size
  // Next to a proposal with settings of its own, "No setting is configured" would seem to be wrong.
  if (count === 0 && settingsOf(system, [...system.variants.keys()]).length > 0) return null
  // A setting of one variant among several must not read as one of the whole system.
  const canName = described.length === 1 && !settings.some(({ key }) => statedKeys.includes(key))
  const text = summarize(settings, count, canName)
  return (
    <>
      <Menu label={text} button={text} className="system-value" align="start">
        {(close) => <SettingList {...{ system, described, close }} />}
      </Menu>{' '}
      {count > 1 ? 'are' : 'is'} configured.
    </>
  )
}

const isInAllVariants = (system: Scenario, { key, value }: OwnSetting): boolean =>
  system.variants.every(({ config }) => config[componentOf(system.world.workload)]?.[key] === value)

function summarize(settings: readonly OwnSetting[], keyCount: number, canName: boolean): string {
  if (keyCount === 0) return 'No setting'
  return canName && settings.length <= MAX_NAMED
    ? formatList(settings.map(formatSetting))
    : formatCount(keyCount, 'setting')
}

/** Returns Kafka's own key. Its owner follows if a scenario has a prefix to tell it from another of that name. */
function formatSetting({ key, value, owner }: OwnSetting): string {
  const setting = `${realKeyOf(key)}=${value}`
  return withoutPrefix(key) === key ? setting : `${setting} (${owner})`
}

function settingsOf(system: Scenario, described: readonly number[]): OwnSetting[] {
  const component = componentOf(system.world.workload)
  return described.flatMap((variant) =>
    Object.entries(system.variants[variant].config[component] ?? {}).map(([key, value]) => ({
      key,
      value,
      variant,
      owner: ownerOf(system, key),
    })),
  )
}

/** Removes a setting from its variant, and from those that have its value too and are not listed themselves. */
function withoutSetting(system: Scenario, described: readonly number[], { key, value, variant }: OwnSetting): Scenario {
  const unlisted = [...system.variants.keys()].filter((other) => !described.includes(other))
  const sharing = settingsOf(system, unlisted).filter((other) => other.key === key && other.value === value)
  const variants = [variant, ...sharing.map((other) => other.variant)]
  return variants.reduce((edited, each) => setSetting(edited, each, key, undefined), system)
}

function SettingList({ system, described, close }: Props & { close(): void }) {
  const panel = useRef<HTMLElement>(null)
  const goToNext = useFocusAfterRemoval(panel, 'li > button', ':scope > button')
  const change = (): void => {
    close()
    openSettings()
  }
  return (
    <section className="system-settings" ref={panel}>
      <ul>
        {settingsOf(system, described).map((setting, n) => (
          <li key={`${setting.variant} ${setting.key}`}>
            <span>
              <code>
                <DottedName text={formatSetting(setting)} />
              </code>
              {described.length > 1 && <small>{variantName(system, setting.variant)}</small>}
            </span>
            <button
              type="button"
              className="icon bare"
              aria-label={`Remove ${documentedKeyOf(setting.key)}`}
              title="Use the default"
              onClick={() => {
                goToNext(n)
                edit((before) => withoutSetting(before, described, setting))
              }}
            >
              <Icon name="remove" />
            </button>
          </li>
        ))}
      </ul>
      <button type="button" className="link" aria-haspopup="dialog" onClick={change}>
        Change a setting
      </button>
    </section>
  )
}
