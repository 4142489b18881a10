import { Menu } from '../../../../app/controls/Menu.tsx'
import { edit } from '../../../../app/state/edits.ts'
import { goToElement } from '../../../../app/state/panels.ts'
import { limits } from '../../../../base/scenario/limits.ts'
import type { Scenario } from '../../../../base/scenario/scenario.ts'
import { absentFailuresOf, removedFailuresOf, withFailure } from '../../failures.ts'
import { addOwnFailure } from '../FailureDialog.tsx'
import { selectFailure } from './selection.ts'

type Props = { readonly system: Scenario }

/** Adds a failure of the user's own, or brings back one that was removed. */
export const ListActions = ({ system }: Props) => (
  <>
    <button
      type="button"
      className="link add-failure"
      aria-haspopup="dialog"
      disabled={system.world.faults.length >= limits.faults}
      onClick={addOwnFailure}
    >
      Add a failure
    </button>
    <AbsentFailures system={system} />
  </>
)

function AbsentFailures({ system }: Props) {
  const [absent, removed] = [absentFailuresOf(system), removedFailuresOf(system)]
  if (absent.length === 0) return null
  const label = removed.length > 0 ? `More failures (${removed.length} left out)` : 'More failures'
  return (
    <Menu label={label} button={label} className="link" align="start">
      {(close) =>
        absent.map(({ id, title }) => (
          <button
            key={id}
            type="button"
            onClick={() => {
              close()
              edit((before) => withFailure(before, id))
              selectFailure(id)
              goToElement(`row-${id}`, 'nearest')
            }}
          >
            {title}
          </button>
        ))
      }
    </Menu>
  )
}
