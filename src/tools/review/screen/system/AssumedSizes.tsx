import { edit, type ScenarioEdit } from '../../../../app/state/edits.ts'
import { goToFirst } from '../../../../app/state/panels.ts'
import { useAppState } from '../../../../app/state/state.ts'
import { changeView } from '../../../../app/state/view/changeView.ts'
import { formatList } from '../../../../base/core/text/grammar.ts'
import { partOf } from '../../../../base/scenario/labs.ts'
import { assumedSizesOf, withConfirmedSizes } from '../../assumedSizes.ts'
import { withoutExample } from '../../example.ts'
import { SystemOrigin } from './SystemOrigin.tsx'
import './system.css'

/** The button disappears with its edit, so the focus moves on to the system. */
function editAndMoveOn(change: ScenarioEdit): void {
  edit(change)
  goToFirst('.system-bar', 'nearest')
}

function leaveExample(): void {
  editAndMoveOn(withoutExample)
  changeView({ baselineScenario: undefined })
}

/** Says, beside the verdict, that it is about the example or about sizes that nobody has stated. */
export function AssumedSizes() {
  const system = useAppState((state) => state.draft.scenario)
  if (!partOf(system.lab, 'review')) return null
  if (system.example)
    return (
      <p className="assumed-sizes">
        <b>Example</b> Values that you have not changed are ours. Paste your files, or{' '}
        <button type="button" className="link" onClick={leaveExample}>
          start from Kafka’s defaults
        </button>
      </p>
    )
  const sizes = assumedSizesOf(system)
  if (sizes.length === 0) return <SystemOrigin />
  return (
    <p className="assumed-sizes">
      <b>Assumed</b> {formatList(sizes.map(({ text }) => text))}.{' '}
      <button
        type="button"
        className="link"
        aria-label="Confirm the assumed sizes"
        onClick={() => editAndMoveOn(withConfirmedSizes)}
      >
        Confirm
      </button>
    </p>
  )
}
