import { useId, useRef } from 'react'
import { letterOf } from '../../../core/text/letter.ts'
import { releaseName } from '../../../kafka/releases.ts'
import type { Value } from '../../../kafka/settings/types.ts'
import { panelsOf } from '../../../labs/loadPage.ts'
import { variantName } from '../../../results/names.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import { Field, FieldError } from '../../controls/Field.tsx'
import { DottedName } from '../../controls/RichTextView.tsx'
import { Row } from '../../controls/Row.tsx'
import { formatFieldDuration, formatFieldValue } from '../../controls/values.ts'
import { edit } from '../../state/edits.ts'
import { useAppState } from '../../state/state.ts'
import { applyInput } from '../../state/typing.ts'
import { mentionsSetting } from '../settingValues.ts'
import { type Groups, groupVariants, type Input, type InputValue } from './input.ts'
import { type InputLayout, inputOf, layOutInputs } from './layout.ts'

/** The few inputs that the scenario is about. */
export function Inputs() {
  const scenario = useAppState((state) => state.draft.scenario)
  const gesture = useAppState((state) => state.gesture)
  const layout = useRef<InputLayout>(undefined)
  // Rows must not move while the user types.
  if (layout.current === undefined || gesture === undefined) layout.current = layOutInputs(scenario, layout.current)
  const { rows } = layout.current
  const names = rows.map(({ name }) => name)
  return rows.map(({ name, groups }) => {
    const Own = panelsOf(scenario)?.inputs?.[name]
    if (Own) return <Own key={name} />
    const input = inputOf(scenario, name, names)
    return input && <InputRows key={name} input={input} groups={groups} scenario={scenario} />
  })
}

type RowsProps = { readonly input: Input; readonly groups: Groups; readonly scenario: Scenario }

/** One field if the variants share the value, else a field for each value. */
function InputRows({ input, groups, scenario }: RowsProps) {
  const errorId = useId()
  const isSplit = groups.length > 1
  const [first = []] = groups
  const isPartial = !isSplit && first.length < scenario.variants.length
  const only = first.length === 1 ? scenario.variants[first[0]] : undefined
  const scope =
    isPartial &&
    (only && only.name === releaseName(only.kafka) ? variantName(scenario, first[0]) : `only in ${lettersOf(first)}`)
  const note = [input.note, scope].filter(Boolean).join(', ')
  return (
    <div className={isSplit ? 'input split' : 'input'} title={input.values.findLast(Boolean)?.key}>
      <Row
        name={
          <>
            {input.label} {note && <small>{note}</small>}
          </>
        }
      >
        {groups.map((variants) => (
          <InputField key={variants[0]} {...{ input, variants, isSplit, errorId }} />
        ))}
      </Row>
      <div id={errorId}>
        {groups.map((variants) => (
          <Messages key={variants[0]} input={input} variants={variants} />
        ))}
      </div>
    </div>
  )
}

const lettersOf = (variants: readonly number[]): string => variants.map(letterOf).join(', ')

const format = ({ isDuration }: Input, value: Value): string =>
  isDuration ? formatFieldDuration(Number(value)) : formatFieldValue(value)

type GroupProps = { readonly input: Input; readonly variants: readonly number[] }

const valuesOf = ({ input, variants }: GroupProps): InputValue[] =>
  variants.flatMap((index) => input.values[index] ?? [])

function InputField({
  input,
  variants,
  isSplit,
  errorId,
}: GroupProps & { readonly isSplit: boolean; readonly errorId: string }) {
  const values = valuesOf({ input, variants })
  if (values.length === 0) return null
  const [{ value, path, options }] = values
  const key = values.at(-1)?.key
  const label = isSplit ? `${input.label}, ${lettersOf(variants)}` : input.label
  const type = (text: string): void => {
    // Each release has its own bounds.
    const results = values.flatMap(({ parse }) => parse?.(text, path) ?? [])
    applyInput(path, text, results.find((result) => 'problem' in result) ?? results[0], (next) =>
      input.change(variants, next),
    )
  }
  return (
    <span className="input-field">
      {isSplit && <small aria-hidden="true">{lettersOf(variants)}</small>}
      {options ? (
        <select
          name={path}
          aria-label={label}
          aria-describedby={errorId}
          value={String(value)}
          onChange={(event) => edit(input.change(variants, event.target.value))}
        >
          {options
            .filter(([option]) => values.every((each) => each.options?.some(([other]) => other === option)))
            .map(([option, text]) => (
              <option key={option} value={option}>
                {text}
              </option>
            ))}
        </select>
      ) : (
        <Field
          label={label}
          path={path}
          shown={format(input, value)}
          plain={String(value)}
          tellsProblem={false}
          errorId={errorId}
          onText={type}
        />
      )}
      {key && key !== input.label && (
        <code className="input-key">
          <DottedName text={key} />
        </code>
      )}
    </span>
  )
}

/** A field's error, the rejection that it causes in another setting, and the value that Kafka uses instead. */
function Messages({ input, variants }: GroupProps) {
  const notice = useAppState((state) => state.notice)
  const values = valuesOf({ input, variants })
  if (values.length === 0) return null
  const rejection = (notice?.kind === 'refused' ? notice.problems : []).find(({ path, what }) =>
    variants.some((index) => {
      const key = input.values[index]?.key
      return key && path.startsWith(`variants.${index}.config.`) && mentionsSetting(what, key)
    }),
  )
  const overridden = groupVariants({
    ...input,
    values: input.values.map((each, index) =>
      each?.effective !== undefined && variants.includes(index) ? { ...each, value: each.effective } : undefined,
    ),
  })
  return (
    <>
      <FieldError path={values[0].path} />
      {rejection && rejection.path !== values[0].path && <FieldError path={rejection.path} />}
      {overridden.map((group) => (
        <p key={group[0]} className="in-force">
          Effective value in {lettersOf(group)}: {format(input, input.values[group[0]]?.effective ?? '')}
        </p>
      ))}
    </>
  )
}
