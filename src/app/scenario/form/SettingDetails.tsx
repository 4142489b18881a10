import { variantName } from '../../../analysis/results/headline/variantNames.ts'
import { releaseName } from '../../../base/kafka/releases.ts'
import { declaredSetting } from '../../../base/kafka/settings/form.ts'
import { validateWithMessages } from '../../../base/kafka/settings/messages.ts'
import { type SettingRow, settingOf, settingPath } from '../../../base/kafka/settings/settings.ts'
import { settingText } from '../../../base/kafka/settings/texts.ts'
import type { Value } from '../../../base/kafka/settings/types.ts'
import { resetSetting, setSetting } from '../../../base/scenario/edit/edit.ts'
import { mentionsSetting, unlessDefault } from '../../../base/scenario/inputs/settingValues.ts'
import { rangeHint } from '../../../base/scenario/parse/settingValues.ts'
import type { Scenario, Variant } from '../../../base/scenario/scenario.ts'
import { typingIn } from '../../../drawing/timeline/editGesture.ts'
import { focusField } from '../../controls/focus.ts'
import { Slider } from '../../controls/Slider.tsx'
import { formatFieldValue } from '../../controls/values.ts'
import { edit } from '../../state/edits.ts'
import { openModeledDialog } from '../../state/modeledDialog.ts'
import { useAppState } from '../../state/state.ts'
import { useComponent, useSettingNote } from './SettingCell.tsx'

type SettingDetailsProps = {
  readonly name: string
  readonly variant: Variant
  readonly index: number
  readonly several: boolean
}

/** Details of the selected setting: slider, help, default, range, source and validation messages. */
export function SettingDetails({ name, variant, index, several }: SettingDetailsProps) {
  const component = useComponent()
  const row = settingOf(variant.kafka, name, component)
  const text = settingText(name, component)
  const bound = useSettingNote(name, index)
  const shownName = useAppState(({ draft }) => variantName(draft.scenario, index))
  if (row === undefined) return null
  const path = settingPath(index, name, component)
  const given = variant.config[component]?.[name]
  const { unit: counted, slider } = declaredSetting(name)
  const unit = counted === 'ms' || counted === 'bytes' ? ` ${counted}` : ''
  return (
    <div className="setting-about">
      <h4>
        <code>{name}</code>
        {several && ` in ${shownName}`}
      </h4>
      {slider && <SettingSlider row={row} variant={variant} index={index} value={Number(given ?? row.default)} />}
      <p>{text?.help}</p>
      <p className="quiet">
        Default of {releaseName(variant.kafka)}: {formatFieldValue(row.default)}
        {unit}. {rangeHint(row)} {text && <span>Source: {text.source}.</span>}
        {text?.leavesOut && <span className="leaves-out"> Not modeled: {text.leavesOut}</span>}{' '}
        <button
          type="button"
          className="link"
          aria-label={`What is modeled: ${name}`}
          onClick={() => openModeledDialog(name)}
        >
          What is modeled
        </button>
      </p>
      <ValidationMessages variant={variant} name={name} />
      {bound && <p className="value-note">{bound.text}</p>}
      <p className="setting-actions">
        {given !== undefined && (
          <button
            type="button"
            className="link"
            onClick={() => {
              focusField(path)
              edit((scenario) => setSetting(scenario, index, name, undefined), typingIn(path))
            }}
          >
            Reset to {formatFieldValue(row.default)}
            {unit}
          </button>
        )}
        {given !== undefined && several && (
          <button
            type="button"
            className="link"
            onClick={() => {
              focusField(path)
              edit((scenario) => resetSetting(scenario, name))
            }}
          >
            Reset in all variants
          </button>
        )}
        {several && <SetInAll row={row} value={given ?? row.default} unit={unit} index={index} />}
      </p>
    </div>
  )
}

type InAllProps = {
  readonly row: SettingRow
  readonly value: Value
  readonly unit: string
  /** The variant that the value is copied from. */
  readonly index: number
}

/**
 * Copies the value to every variant whose release has the setting, as one undo step. Hidden if they all have that
 * value.
 */
function SetInAll({ row: { key, component }, value, unit, index }: InAllProps) {
  const scenario = useAppState((state) => state.draft.scenario)
  const inAll = (before: Scenario) =>
    before.variants.reduce((after, { kafka, config }, index) => {
      const row = settingOf(kafka, key, component)
      const has = row === undefined || (config[component]?.[key] ?? row.default) === value
      return has ? after : setSetting(after, index, key, unlessDefault(row, value))
    }, before)
  if (inAll(scenario) === scenario) return null
  return (
    <button
      type="button"
      className="link"
      onClick={() => {
        focusField(settingPath(index, key, component))
        edit(inAll)
      }}
    >
      Set {formatFieldValue(value)}
      {unit} in all variants
    </button>
  )
}

/** Kafka's validation messages for this setting, and for other settings that it affects. */
function ValidationMessages({ variant, name }: { readonly variant: Variant; readonly name: string }) {
  const component = useComponent()
  const { fields } = validateWithMessages(variant.kafka, variant.config[component] ?? {}, component)
  const own = fields.filter(({ key, says }) => key === name && says !== '')
  const others = fields.filter(
    ({ key, says, verdict, rule }) => rule && verdict !== 'rejected' && key !== name && mentionsSetting(says, name),
  )
  return [...own, ...others.filter(({ says }) => !own.some((each) => each.says === says))].map(
    ({ key, says, verdict }) => (
      <p key={`${key} ${says}`} className={verdict === 'rejected' ? 'value-note bad' : 'value-note'}>
        {key !== name && (
          <>
            <code>{key}</code>:{' '}
          </>
        )}
        {says}
      </p>
    ),
  )
}

type SliderProps = {
  readonly row: SettingRow
  readonly variant: Variant
  readonly index: number
  readonly value: number
}

function SettingSlider({ row, variant, index, value }: SliderProps) {
  const path = settingPath(index, row.key, row.component)
  const { unit, slider = [0, 0] } = declaredSetting(row.key)
  const set = (next: number) =>
    edit((scenario) => setSetting(scenario, index, row.key, unlessDefault(row, next)), typingIn(path))
  return (
    <Slider
      label={`${row.key}, ${variant.name}`}
      unit={unit === 'word' ? '' : unit}
      value={value}
      range={slider}
      onValue={set}
    />
  )
}
