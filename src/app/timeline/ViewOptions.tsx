import type { MouseEvent } from 'react'
import { formatDuration } from '../../core/text/duration.ts'
import { letterOf } from '../../core/text/letter.ts'
import { faultKindsIn } from '../../scenario/faultFields.ts'
import { limits } from '../../scenario/scenario.ts'
import { goToFirstDifference, useComparison } from '../results/differences.ts'
import { type AppState, type Run, setAppState, useAppState } from '../state/state.ts'
import { compareVariants, toggleOverlay } from '../state/view/compared.ts'
import { markMiddle, setMarkedRange } from '../state/view/markedRange.ts'
import { paces, setPace } from '../state/view/playback.ts'
import { activeOverlay, markedRange, showsMinimap, toggleAxis } from '../state/view/view.ts'
import { isStepBased } from './cursor/instantText.ts'
import { stepBy } from './cursor/stepping.ts'
import { centerCursor, fitAll, zoomIn, zoomOut } from './zoom.ts'

type Props = { readonly run: Run; readonly close: () => void }

/** The contents of the View menu. It stays open for switches, and for commands that are usually repeated. */
export function ViewOptions({ run, close }: Props) {
  const zoomed = useAppState((state) => state.range !== undefined)
  const marked = useAppState((state) => markedRange(state) !== undefined)
  const revealed = useAppState((state) => state.revealed.length > 0)
  const scenario = useAppState((state) => state.draft.scenario)
  return (
    <>
      <Switch
        label="All lanes"
        isOn={(state) => state.allLanes}
        onChange={(allLanes) => setAppState({ allLanes, revealed: [] })}
      />
      <Switch
        label="All messages"
        isOn={(state) => state.allMessages}
        onChange={(allMessages) => setAppState({ allMessages })}
      />
      <Switch label="Minimap" isOn={showsMinimap} onChange={(minimap) => setAppState({ minimap })} />
      {!isStepBased(run.scenario) && (
        <Switch label="Linear time axis" shortcut="L" isOn={(state) => state.axis === 'linear'} onChange={toggleAxis} />
      )}
      <ComparisonOptions run={run} close={close} />
      <hr />
      <Command label="Zoom in" shortcut="+" act={zoomIn} />
      <Command label="Zoom out" shortcut="-" act={zoomOut} />
      <Command label="Show the whole run" shortcut="0" act={fitAll} close={close} disabled={!zoomed} />
      <Command label="Center the selection" shortcut="F" act={centerCursor} close={close} />
      <hr />
      <Command label="Previous event" shortcut="," act={() => stepBy(-1)} />
      <Command label="Next event" shortcut="." act={() => stepBy(1)} />
      <Speed unit={isStepBased(run.scenario) ? 'step' : 's'} />
      <hr />
      {marked ? (
        <Command label="Clear the marked range" shortcut="Esc" act={() => setMarkedRange(undefined)} close={close} />
      ) : (
        <Command label="Mark a range" shortcut="[ ]" act={markMiddle} close={close} />
      )}
      {faultKindsIn(scenario).length > 0 && (
        <Command
          label="Draw a fault"
          shortcut="N"
          act={startFault}
          close={close}
          disabled={scenario.world.faults.length >= limits.faults}
        />
      )}
      {revealed && <Command label="Hide the extra lanes" act={hideRevealed} close={close} />}
    </>
  )
}

/** A keyboard click has no pointer to drag with, so it adds the fault at the cursor. */
const startFault = ({ detail }: MouseEvent): void => setAppState({ newFault: detail === 0 ? 'cursor' : 'drag' })

/** The selection is reset too, because it would keep its lane open. */
const hideRevealed = (): void => setAppState({ revealed: [], selected: undefined, playhead: undefined })

const lettersOf = (pair: readonly number[]): string => pair.map(letterOf).join(' and ')

function ComparisonOptions({ run, close }: Props) {
  const comparison = useComparison(run)
  if (!comparison) return null
  const variants = [...run.variants.keys()]
  const pairs = variants.flatMap((first) => variants.slice(first + 1).map((second) => [first, second] as const))
  const letters = lettersOf(comparison.pair)
  const equal = comparison.isDone && !comparison.firstDifference
  return (
    <>
      <hr />
      {pairs.length > 1 && (
        <label>
          Compare
          <select value={letters} onChange={({ target }) => compareVariants(...pairs[target.selectedIndex])}>
            {pairs.map(lettersOf).map((text) => (
              <option key={text}>{text}</option>
            ))}
          </select>
        </label>
      )}
      <Switch
        label={`Overlay ${letters}`}
        isOn={(state) => activeOverlay(state) !== undefined}
        onChange={toggleOverlay}
      />
      <Command
        label={equal ? `${letters} do not differ` : 'Go to the first difference'}
        shortcut="X"
        act={goToFirstDifference}
        close={close}
        disabled={equal}
      />
    </>
  )
}

function Speed({ unit }: { readonly unit: string }) {
  const pace = useAppState((state) => state.pace)
  return (
    <label>
      Play 1 {unit} in
      <select value={pace} onChange={({ target }) => setPace(Number(target.value))}>
        {paces.map((each) => (
          <option key={each} value={each}>
            {formatDuration(each)}
          </option>
        ))}
      </select>
    </label>
  )
}

type ItemProps = { readonly label: string; readonly shortcut?: string }
type SwitchProps = ItemProps & { readonly isOn: (state: AppState) => boolean; readonly onChange: (on: boolean) => void }

function Switch({ label, shortcut, isOn, onChange }: SwitchProps) {
  const on = useAppState(isOn)
  return (
    <label>
      {label}
      {shortcut && <kbd>{shortcut}</kbd>}
      <input type="checkbox" aria-label={label} checked={on} onChange={() => onChange(!on)} />
    </label>
  )
}

type CommandProps = ItemProps & {
  readonly act: (event: MouseEvent) => void
  readonly close?: () => void
  readonly disabled?: boolean
}

function Command({ label, shortcut, act, close, disabled }: CommandProps) {
  const onClick = (event: MouseEvent): void => {
    close?.()
    act(event)
  }
  return (
    <button type="button" disabled={disabled} onClick={onClick}>
      {label}
      {shortcut && <kbd aria-hidden="true">{shortcut}</kbd>}
    </button>
  )
}
