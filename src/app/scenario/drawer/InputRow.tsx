import { useId, useRef, useState } from 'react'
import { asHeading, variantName } from '../../../analysis/results/headline/variantNames.ts'
import { isEqual } from '../../../base/core/isEqual.ts'
import { formatList } from '../../../base/core/text/grammar.ts'
import { changeOf } from '../../../base/scenario/inputs/changedValues.ts'
import { type Input, labelFor } from '../../../base/scenario/inputs/input.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { Icon } from '../../controls/Icon.tsx'
import { InputField } from '../../controls/InputField.tsx'
import { DottedName } from '../../controls/RichTextView.tsx'
import { edit } from '../../state/edits.ts'
import { useAppState } from '../../state/state.ts'
import { baselineScenarioIn } from '../../state/view/baseline.ts'
import { NextSeedButton } from '../form/WorldFields.tsx'
import { subtitleOf } from '../inputs/InputSlider.tsx'
import { type Groups, groupVariants } from '../inputs/layout.ts'
import { useSliderGroups } from '../inputs/shownInputs.ts'
import { InputDetails, resetOf } from './InputDetails.tsx'
import { InputMessages } from './InputMessages.tsx'
import { drawTimersOf } from './pictured.ts'

type Props = {
  readonly input: Input
  readonly scenario: Scenario
  /** Called when a control of the row gets the focus or makes an edit. */
  readonly onUse?: () => void
}

/** An input of the drawer: its name, its key, and a field for each value that the variants have. Its name opens the details. */
export function InputRow({ input, scenario, onUse }: Props) {
  const [isOpen, setOpen] = useState(false)
  const [groups, forgetGroups] = useGroups(input, scenario)
  const subtitle = subtitleOf(input, scenario, groups.flat())
  const { variants: all } = scenario
  // Next to another client, a setting that only one of them has says whose it is.
  const hasOneClient = all.every(({ clients }) => isEqual(clients, all[0].clients))
  const isSplit = groups.length > 1 || (!hasOneClient && groups.flat().length < all.length)
  const showTimerLanes = (): void => {
    onUse?.()
    drawTimersOf([input.id, ...groups.flatMap(([first]) => input.keyIn?.(scenario, first) ?? [])])
  }
  const labelOf = (variants: readonly number[]): string =>
    isSplit ? `${labelFor(input, scenario, variants)}, ${namesOf(scenario, variants)}` : input.label
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: it only notices the focus of the controls inside.
    <div className="setting" data-input={input.id} onFocus={onUse}>
      <button type="button" className="setting-name" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        <span>
          {input.label}
          <Icon name="down" />
        </span>{' '}
        {subtitle && (
          <small className={input.keyIn ? 'key' : undefined}>
            <DottedName text={subtitle} />
          </small>
        )}
      </button>
      {groups.map((variants) => (
        <VariantsField
          key={variants[0]}
          {...{ input, scenario, variants, isSplit }}
          label={labelOf(variants)}
          onEdited={showTimerLanes}
        />
      ))}
      {isOpen && (
        <InputDetails {...{ input, scenario, groups, labelOf }} onEdited={showTimerLanes} onJoined={forgetGroups} />
      )}
    </div>
  )
}

const namesOf = (scenario: Scenario, variants: readonly number[]): string =>
  formatList(variants.map((variant) => variantName(scenario, variant)))

/** The variants of each field. Separate fields stay separate when their values become equal, until the returned function is called. */
function useGroups(input: Input, scenario: Scenario): [Groups, () => void] {
  const ofSlider = useSliderGroups(input.id)
  const kept = useRef<Groups>([])
  const isValid = (groups: Groups): boolean => groups.flat().every((variant) => variant < scenario.variants.length)
  const earlier = isValid(kept.current) && kept.current.length > ofSlider.length ? kept.current : ofSlider
  kept.current = groupVariants(input, scenario, earlier)
  return [
    kept.current,
    () => {
      kept.current = []
    },
  ]
}

type FieldProps = Pick<Props, 'input' | 'scenario'> & {
  readonly variants: readonly number[]
  readonly isSplit: boolean
  readonly label: string
  readonly onEdited: () => void
}

function VariantsField({ input, scenario, variants, isSplit, label, onEdited }: FieldProps) {
  const errorId = useId()
  const was = useAppState(baselineScenarioIn)
  const isChanged = Boolean(resetOf({ input, scenario, variants }) ?? (was && changeOf(input, scenario, variants, was)))
  const paths = variants.map((variant) => input.path(scenario, variant))
  return (
    <>
      <div className={isSplit ? 'setting-value split' : 'setting-value'} data-paths={paths.join(' ')}>
        {isSplit && <small>{asHeading(namesOf(scenario, variants))}</small>}
        {input.id === 'seed' && <NextSeedButton {...{ input, variants }} />}
        {input.isCheckbox ? (
          <Checkbox {...{ input, scenario, variants, label }} />
        ) : (
          <InputField input={withAllChoices(input, variants)} {...{ variants, label, isChanged, errorId, onEdited }} />
        )}
      </div>
      <div className="setting-messages" id={errorId}>
        <InputMessages {...{ input, variants, scenario }} />
      </div>
    </>
  )
}

/** The first choice of the input is the checked one. */
function Checkbox({ input, scenario, variants, label }: Omit<FieldProps, 'isSplit' | 'onEdited'>) {
  const choices = input.choices?.(scenario, variants[0]) ?? []
  return (
    <input
      type="checkbox"
      name={input.path(scenario, variants[0])}
      aria-label={label}
      checked={input.get(scenario, variants[0]) === choices[0][0]}
      disabled={choices.length < 2}
      onChange={({ target }) => edit((before) => input.set(before, variants, choices[target.checked ? 0 : 1][0]))}
    />
  )
}

/** The choices of any of these variants. A choice changes only the variants that allow it. For example, ZooKeeper leaves Kafka 4.0 as it is. */
function withAllChoices(input: Input, variants: readonly number[]): Input {
  const { choices } = input
  if (!choices || variants.length === 1) return input
  return {
    ...input,
    choices: (scenario) => [
      ...new Map(variants.flatMap((variant) => choices(scenario, variant)).map((each) => [each[0], each])).values(),
    ],
    set: (scenario, edited, value) =>
      input.set(
        scenario,
        edited.filter((variant) => choices(scenario, variant).some(([each]) => each === value)),
        value,
      ),
  }
}
