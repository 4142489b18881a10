import { panelsOf } from '../../labs/loadPage.ts'
import type { KeyGroup } from '../../labs/panels.ts'
import { faultKindsIn } from '../../scenario/faultFields.ts'
import { Dialog } from '../controls/Dialog.tsx'
import { openModeledDialog } from '../state/modeledDialog.ts'
import { useAppState } from '../state/state.ts'
import { setLetterShortcuts } from '../state/theme.ts'

const timelineKeys: readonly KeyGroup[] = [
  [
    'View',
    [['+', 'W', '↑'], 'zoom in at the cursor'],
    [['-', 'S', '↓'], 'zoom out'],
    [['A', '←'], 'earlier'],
    [['D', '→'], 'later'],
    [['0', 'Home'], 'the whole run'],
    [['F'], 'the selection in the middle; again: the whole run'],
    [['L'], 'elastic or true linear axis'],
    [['ctrl', 'wheel'], 'zoom at the pointer; shift and wheel: pan'],
  ],
  [
    'A marked stretch',
    [['shift', 'drag'], 'marks a stretch, on the picture or the minimap'],
    [['[', ']'], 'it begins or ends at the playhead'],
    [['Enter'], 'look into it; the way out stands over the picture'],
    [['Esc'], 'takes the mark away'],
  ],
  [
    'Time',
    [['space'], 'play and pause; within a marked stretch, round and round'],
    [['.', ','], 'next and previous event, of all variants in order of time'],
    [['shift', '. ,'], 'along the same lane'],
    [['Enter'], 'next event; with shift the previous one'],
    [['X'], 'where neighbouring variants part first; again: the next pair'],
  ],
]

const faultKeys: KeyGroup = [
  'Faults on the picture',
  [['drag'], 'an end stretches it, its middle moves it; with alt a copy; ctrl: without snapping'],
  [
    ['N'],
    'a new one at the playhead, on the broker or node of the selected event, else on one that nothing happens to',
  ],
  [['double click'], 'on an empty lane: a new one; on a fault: its parts'],
  [['Tab'], 'to a fault; ↑ ↓ to another, Esc away'],
  [['←', '→'], 'moves it; with shift its end, with alt its start'],
  [['space'], 'switches it off and on'],
  [['ctrl', 'D'], 'copies it; Delete removes it, Enter shows its parts'],
]

const panelKeys: readonly KeyGroup[] = [
  [
    'The list',
    [['/'], 'search'],
    [['Enter'], 'in the search: next find; with shift the previous one'],
    [['↑', '↓'], 'in the list: event by event'],
  ],
  [
    'The question',
    [['ctrl', 'Z'], 'undo'],
    [['ctrl', 'shift', 'Z'], 'redo'],
    [['↑', '↓'], 'in a number field: more and less'],
    [['Esc'], 'in a field: back to the last good value'],
    [['?'], 'this help'],
  ],
]

/** Touch gestures. On a phone they are listed before the keyboard shortcuts. */
const touchGestures: readonly (readonly [gesture: string, does: string, needsFaults?: true])[] = [
  ['tap a mark', 'what happened there; “why?” leads to its reasons'],
  ['tap beside', 'the playhead comes'],
  ['drag sideways', 'earlier and later, where the picture is zoomed in; up and down scrolls the page'],
  ['pinch', 'zoom in and out'],
  ['rest on a lane', 'a new fault, where nothing else is; a chosen one is dragged by its handles', true],
  ['drag the badge', 'moves the playhead, as the slider at the bottom does'],
  ['drag on the strip', 'shows that part of the run; its box and edges can be dragged too'],
  ['tap [-]', 'marks a stretch; drag its ends'],
  ['swipe the cards', 'the difference first, then each variant’s answer'],
]

function TouchGestures({ hasFaults }: { readonly hasFaults: boolean }) {
  return (
    <section className="touches">
      <h3>By touch</h3>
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
  const help = panelsOf({ lab })?.help
  const hasFaults = faultKindsIn({ lab }).length > 0
  const groups = [...timelineKeys, ...(hasFaults ? [faultKeys] : []), ...(help?.keys ?? []), ...panelKeys]
  return (
    <Dialog title="Help and keys" kind="help" onClose={onClose}>
      {(close) => (
        <>
          <p>
            {help?.subject}, in one run for each variant. Change anything on the left: the runs, the picture and the
            verdicts follow. Click anything in the picture to see why it happened. Nothing leaves your browser.{' '}
            <button
              type="button"
              className="link"
              onClick={() => {
                close()
                openModeledDialog()
              }}
            >
              What is modelled, and what is not
            </button>
          </p>
          <ul className="legend">
            {help?.colors.map(([tint, what]) => (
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
            <input type="checkbox" checked={letters} onChange={(event) => setLetterShortcuts(event.target.checked)} />{' '}
            Single letters are keys
          </label>
        </>
      )}
    </Dialog>
  )
}
