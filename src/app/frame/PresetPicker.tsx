import { lazy, Suspense, useId, useRef, useState } from 'react'
import { loadAllLabPages } from '../../labs/loadPage.ts'
import { formerPresetOf, relatedPresets } from '../../scenario/findPreset.ts'
import type { Scenario } from '../../scenario/scenario.ts'
import { ErrorBoundary } from '../controls/ErrorBoundary.tsx'
import { Icon } from '../controls/Icon.tsx'
import { useAppState } from '../state/state.ts'

/** The menu lists the presets of all labs, so they are loaded when it first opens. */
const PresetMenu = lazy(async () => {
  await loadAllLabPages()
  return import('./PresetMenu.tsx')
})

/** A button that shows the current scenario's title and opens the preset menu. */
export function PresetPicker() {
  const scenario = useAppState((state) => state.draft.scenario)
  const [open, setOpen] = useState(false)
  const menu = useRef<HTMLDivElement>(null)
  const button = useRef<HTMLButtonElement>(null)
  const id = useId()
  const place = () =>
    menu.current?.style.setProperty('--opener', `${button.current?.getBoundingClientRect().left ?? 0}px`)
  const hide = () => menu.current?.hidePopover?.()
  return (
    <>
      <button
        type="button"
        className="picker"
        ref={button}
        popoverTarget={id}
        aria-label={`Question: ${scenario.title}. Choose another`}
      >
        <span className="title">{scenario.title || 'Your own question'}</span>
        {isEdited(scenario) && <span className="quiet">edited</span>}
        <Icon name="down" />
      </button>
      <div
        id={id}
        popover="auto"
        className="menu presets"
        ref={menu}
        onBeforeToggle={place}
        onToggle={({ newState }) => setOpen(newState === 'open')}
      >
        {open && (
          <ErrorBoundary>
            <Suspense fallback={<p className="quiet none">Loading …</p>}>
              <PresetMenu onDone={hide} />
            </Suspense>
          </ErrorBoundary>
        )}
      </div>
    </>
  )
}

/** Whether a scenario has a preset's title but matches neither its current nor an earlier revision. */
export function isEdited(scenario: Scenario): boolean {
  const former = formerPresetOf(scenario)
  const asked = relatedPresets(scenario).find(({ title }) => title === scenario.title)?.scenario
  if (asked === undefined || asked === scenario) return false
  return !same(asked, scenario) && !(former && same(former.scenario, scenario))
}

const same = (a: Scenario, b: Scenario): boolean => JSON.stringify(a) === JSON.stringify(b)
