import { edit } from '../../../app/state/edits.ts'
import { goToElement } from '../../../app/state/panels.ts'
import { useAppState } from '../../../app/state/state.ts'
import { withListedKey } from '../../../base/scenario/edit/openSettings.ts'
import { inputOf } from '../../../base/scenario/inputs/inputs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { assumptionOf } from '../assumptions.ts'

type Props = { readonly list: 'assume' | 'keep'; readonly name: string }

const labels = {
  assume: (name: string, system: Scenario) => [`Assume that ${assumptionOf(system, name)}`, `Stop assuming ${name}`],
  keep: (name: string, system: Scenario) => {
    // librdkafka has its own key for a setting.
    const key = inputOf(system, name)?.keyIn?.(system, 0) ?? name
    return [`Lock ${key}`, `Unlock ${key}`]
  },
}

/** Accepts an assumption or locks a setting, or takes that back. The review then runs again. */
export function KeyButton({ list, name }: Props) {
  const isListed = useAppState(({ draft }) => draft.scenario[list]?.includes(name) ?? false)
  const label = useAppState(({ draft }) => labels[list](name, draft.scenario)[Number(isListed)])
  const toggle = (): void => {
    edit((system) => withListedKey(system, list, name, !isListed))
    goToElement('result')
  }
  return (
    <button type="button" className="link" onClick={toggle}>
      {label}
    </button>
  )
}

export const KeyButtons = ({
  list,
  names = [],
}: Pick<Props, 'list'> & { readonly names: readonly string[] | undefined }) =>
  names.length > 0 && (
    <p className="review-keys">
      {[...new Set(names)].map((name) => (
        <KeyButton key={name} {...{ list, name }} />
      ))}
    </p>
  )
