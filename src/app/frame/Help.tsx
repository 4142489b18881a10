import { legend } from '../../analysis/results/picture/legend.ts'
import { faultKindsIn } from '../../base/scenario/faultFields.ts'
import { Dialog } from '../controls/Dialog.tsx'
import type { KeyGroup } from '../labPage.ts'
import { setLetterShortcuts } from '../state/preferences.ts'
import { useAppState } from '../state/state.ts'

const timelineKeys: readonly KeyGroup[] = [
  [
    'View',
    [['+', 'W', '↑'], 'Zoom in at the cursor'],
    [['-', 'S', '↓'], 'Zoom out'],
    [['A', '←'], 'Pan left'],
    [['D', '→'], 'Pan right'],
    [['0', 'Home'], 'Show the whole run'],
    [['F'], 'Center the selection. Press again for the whole run.'],
    [['L'], 'Compress idle time, or draw it to scale'],
    [['Ctrl', 'wheel'], 'Zoom at the pointer'],
    [['Shift', 'wheel'], 'Pan'],
  ],
  [
    'Time',
    [['Space'], 'Play or pause'],
    [['Esc'], 'End playback, and show the whole run'],
    [['.', ','], 'Next or previous event of any variant'],
    [['Shift', '. ,'], 'Next or previous event in the same lane'],
    [['Enter'], 'Next event, or previous with Shift'],
  ],
]

const faultKeys: KeyGroup = [
  'Faults on the timeline',
  [['drag'], 'Drag the bar to move a fault, or drag one end to change its length. Hold Ctrl to snap to events.'],
  [['N'], 'Add a fault at the cursor'],
  [['double click'], 'Add a fault in a lane'],
  [['click', 'Enter'], 'Change the kind, the node or the times of a fault'],
  [['←', '→'], 'Move the fault. Hold Shift to move only its end, or Alt to move only its start.'],
  [['Delete'], 'Remove the fault'],
]

const panelKeys: readonly KeyGroup[] = [
  [
    'Events',
    [['/'], 'Search events'],
    [['Enter'], 'Next match, or previous with Shift'],
    [['↑', '↓'], 'Previous or next event in the list'],
  ],
  [
    'Scenario',
    [['P'], 'Search the examples'],
    [['C'], 'Copy the link'],
    [['←', '→'], 'Move a slider, or the handle at the end of a timer'],
    [['Ctrl', 'Z'], 'Undo'],
    [['Ctrl', 'Shift', 'Z'], 'Redo'],
    [['↑', '↓'], 'Increase or decrease a number'],
    [['←', '↑', '↓', '→'], 'Move within the settings table'],
    [['Esc'], 'Restore the last valid value of a field'],
    [['?'], 'Open this help'],
  ],
]

/** Touch gestures. On a phone they are listed before the keyboard shortcuts. */
const touchGestures: readonly (readonly [gesture: string, does: string, needsFaults?: true])[] = [
  ['Tap a mark', 'Select its event'],
  ['Tap empty space', 'Move the cursor'],
  ['Drag sideways', 'Pan while zoomed in'],
  ['Pinch', 'Zoom in or out'],
  ['Tap or drag a fault', 'Tap to change the fault, or drag to move it or one of its ends', true],
  ['Drag the end of a timer', 'Change its setting'],
  ['Drag the cursor', 'Move through the run'],
  ['Drag on the minimap', 'Show that part of the run'],
]

function TouchGestures({ hasFaults }: { readonly hasFaults: boolean }) {
  return (
    <section className="touches">
      <h3>Touch</h3>
      <dl>
        {touchGestures
          .filter(([, , needsFaults]) => hasFaults || !needsFaults)
          .map(([gesture, does]) => (
            <div key={gesture}>
              <dt>{gesture}</dt>
              <dd>{does}</dd>
            </div>
          ))}
      </dl>
    </section>
  )
}

/** The help dialog: keyboard shortcuts, touch gestures and the color legend. */
export default function Help({ onClose }: { readonly onClose: () => void }) {
  const letters = useAppState((state) => state.letters)
  const lab = useAppState((state) => state.draft.scenario.lab)
  const help = useAppState((state) => state.draft.page.help)
  const hasFaults = faultKindsIn({ lab }).length > 0
  const groups = [...timelineKeys, ...(hasFaults ? [faultKeys] : []), ...(help.keys ?? []), ...panelKeys]
  return (
    <Dialog title="Help and keys" kind="help" onClose={onClose}>
      <p>
        {help.subject}. A variant is one Kafka release or configuration, and a run is one simulation of it. Move a
        slider, or drag the end of a timer, to run the simulation again. Select anything in the timeline to see why it
        happened. Nothing leaves your browser.
      </p>
      <ul className="colors">
        {legend.map(({ token: tint, help: what }) => (
          <li key={what}>
            <span className="dot" style={{ background: `var(--${tint})` }} aria-hidden="true" /> {what}
          </li>
        ))}
      </ul>
      <div className="keys">
        <TouchGestures hasFaults={hasFaults} />
        {groups.map(([title, ...keys]) => (
          <section key={title}>
            <h3>{title}</h3>
            <dl>
              {keys.map(([names, does]) => (
                <div key={does}>
                  <dt>
                    {names.map((name) => (
                      <kbd key={name}>{name}</kbd>
                    ))}
                  </dt>
                  <dd>{does}</dd>
                </div>
              ))}
            </dl>
          </section>
        ))}
      </div>
      <label className="letters">
        <input type="checkbox" checked={letters} onChange={(event) => setLetterShortcuts(event.target.checked)} /> Use
        single-letter shortcuts
      </label>
    </Dialog>
  )
}
