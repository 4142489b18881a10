// The bar with the sliders of a scenario, and the buttons that lead to its other values.

import { useId, useMemo, useRef, useState } from 'react'
import { isOwnSystem } from '../../../base/scenario/findPreset.ts'
import { AfterDrag } from '../../controls/AfterDrag.tsx'
import { FieldError } from '../../controls/FieldError.tsx'
import { useWidth } from '../../controls/useSize.ts'
import { useScreenSize } from '../../frame/screenSize.ts'
import { errorIdOf } from '../../sentence/InlineValue.tsx'
import { OwnSystem } from '../../sentence/OwnSystem.tsx'
import { useComparePanel } from '../../state/comparePanel.ts'
import { closeSettings, openCompare, openSettings, usePanels } from '../../state/panels.ts'
import { comparedIn } from '../../state/results.ts'
import { useAppState } from '../../state/state.ts'
import { AddFaultOrStepButton } from './AddFaultOrStepButton.tsx'
import {
  chooseBarFields,
  chooseFieldsBesideSentence,
  fieldKeyOf,
  hasRoomForActions,
  withLeadingFields,
} from './barFields.ts'
import { OtherChanges } from './Changes.tsx'
import { InputSlider } from './InputSlider.tsx'
import { useLeadingInputs } from './leadingInputs.ts'
import { ProtocolNotice } from './ProtocolNotice.tsx'
import { useShownInputs } from './shownInputs.ts'
import { useKeptOrder } from './useKeptOrder.ts'
import './inputs.css'

type Props = {
  readonly hasActions?: boolean
  /** The ids of the main inputs that come before all others, such as the variables of a claim. */
  readonly first?: readonly string[] | undefined
}

/** The main inputs as sliders, the values that the user has changed, and the ways to all others. A phone has 2 sliders. */
export function InputBar({ hasActions = true, first }: Props) {
  const scenario = useAppState((state) => state.draft.scenario)
  const compared = useAppState(({ run, view }) => (run ? comparedIn(run, view.chosen.compared).join() : '0'))
  const isNarrow = useScreenSize() === 'narrow'
  const root = useRef<HTMLElement>(null)
  const width = useWidth(root, innerWidth)
  const errorId = useId()
  const shown = useShownInputs()
  // The run can still be that of an earlier scenario with more variants.
  const existing = compared
    .split(',')
    .map(Number)
    .filter((variant) => variant < scenario.variants.length)
  const drawn = existing.length > 0 ? existing : [0]
  const [isInUse, setInUse] = useState(false)
  const leading = useLeadingInputs(scenario, drawn, isInUse)
  const barWidth = isNarrow ? 0 : width
  const hasSentence = isOwnSystem(scenario)
  const keepOrder = useKeptOrder()
  const fields = hasSentence
    ? keepOrder(chooseFieldsBesideSentence(shown, leading, scenario, drawn, barWidth))
    : withLeadingFields(chooseBarFields(shown, scenario, drawn, barWidth, first), leading, scenario, drawn, barWidth)
  const isOneRow = isNarrow || hasSentence || hasRoomForActions(fields, width)
  const noteFocus = (focused: EventTarget | null): void =>
    setInUse(focused instanceof Element && focused.closest('.input-slot') !== null)
  const ids = fields.map(({ input }) => input.id).join()
  const rest = useMemo(
    () => (
      <AfterDrag>
        <div className="input-rest">
          {!isNarrow && <Actions />}
          <OtherChanges shown={ids.split(',')} />
        </div>
      </AfterDrag>
    ),
    [ids, isNarrow],
  )
  return (
    <section
      className="input-bar"
      id="inputs"
      aria-label="Inputs"
      ref={root}
      onFocus={({ target }) => noteFocus(target)}
      onBlur={({ relatedTarget }) => noteFocus(relatedTarget)}
    >
      <div className={isOneRow ? 'input-bar-row' : 'input-bar-row wraps'}>
        {hasSentence && <OwnSystem system={scenario} />}
        {fields.map(({ width: least, ...field }) => (
          <div
            key={fieldKeyOf(field.input, field.variants)}
            className="input-slot"
            style={{ flexBasis: `${least / 16}rem` }}
          >
            <InputSlider {...field} {...{ scenario, drawn, errorId }} />
          </div>
        ))}
        {hasActions && rest}
      </div>
      <div id={errorId}>
        <InvalidValues />
      </div>
    </section>
  )
}

function Actions() {
  const hasSettings = usePanels((state) => state.hasSettings)

  return (
    <div className="input-actions">
      <AddFaultOrStepButton />
      <button type="button" onClick={openCompare}>
        Compare
      </button>
      <button type="button" aria-expanded={hasSettings} onClick={hasSettings ? closeSettings : openSettings}>
        Settings
      </button>
    </div>
  )
}

/** The values that were typed anywhere and are not in use. They stay in view after the drawer has closed. */
export function InvalidValues() {
  const shownPaths = useComparePanel((state) => state.shownPaths)
  const paths = Object.keys(useAppState((state) => state.draft.invalidInputs)).filter(
    (path) => !shownPaths.includes(path),
  )
  const isFormOpen = usePanels((state) => state.hasSettings)
  if (isFormOpen) return null
  return (
    <>
      {paths.map((path) => (
        <FieldError key={path} id={errorIdOf(path)} path={path} showsText />
      ))}
      <ProtocolNotice />
    </>
  )
}
