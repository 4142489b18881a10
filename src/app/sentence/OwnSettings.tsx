import { useRef } from 'react'
import { variantName } from '../../analysis/results/headline/variantNames.ts'
import { formatCount } from '../../base/core/text/grammar.ts'
import { documentedKeyOf } from '../../base/kafka/settings/librdkafkaKeys.ts'
import { setSetting } from '../../base/scenario/edit/edit.ts'
import { componentOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { useFocusAfterRemoval } from '../controls/focus.ts'
import { Icon } from '../controls/Icon.tsx'
import { Menu } from '../controls/Menu.tsx'
import { DottedName } from '../controls/RichTextView.tsx'
import { edit } from '../state/edits.ts'
import { openSettings } from '../state/panels.ts'

type Props = { readonly system: Scenario }

/** `3 settings are configured.` The number opens their list. It includes those that only state a default. */
export function OwnSettings({ system }: Props) {
  const count = new Set(settingsOf(system).map(({ key }) => key)).size
  const text = count > 0 ? formatCount(count, 'setting') : 'No setting'
  return (
    <>
      <Menu label={text} button={text} className="system-value" align="start">
        {(close) => <SettingList system={system} close={close} />}
      </Menu>{' '}
      {count > 1 ? 'are' : 'is'} configured.
    </>
  )
}

function settingsOf(system: Scenario): { key: string; value: unknown; variant: number }[] {
  const component = componentOf(system.world.workload)
  return system.variants.flatMap(({ config }, variant) =>
    Object.entries(config[component] ?? {}).map(([key, value]) => ({ key, value, variant })),
  )
}

function SettingList({ system, close }: Props & { close(): void }) {
  const panel = useRef<HTMLElement>(null)
  const goToNext = useFocusAfterRemoval(panel, 'li > button', ':scope > button')
  const change = (): void => {
    close()
    openSettings()
  }
  return (
    <section className="system-settings" ref={panel}>
      <ul>
        {settingsOf(system).map(({ key, value, variant }, n) => (
          <li key={`${variant} ${key}`}>
            <span>
              <code>
                <DottedName text={`${documentedKeyOf(key)}=${value}`} />
              </code>
              {system.variants.length > 1 && <small>{variantName(system, variant)}</small>}
            </span>
            <button
              type="button"
              className="icon bare"
              aria-label={`Remove ${documentedKeyOf(key)}`}
              title="Use the default"
              onClick={() => {
                goToNext(n)
                edit((before) => setSetting(before, variant, key, undefined))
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
