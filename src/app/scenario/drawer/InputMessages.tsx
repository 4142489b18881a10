import { formatVariants } from '../../../analysis/results/headline/variantNames.ts'
import type { SettingMark } from '../../../analysis/results/labModel.ts'
import type { Value } from '../../../base/kafka/settings/types.ts'
import { effectiveValueOf } from '../../../base/kafka/settings/validation.ts'
import { formatInputValue, type Input } from '../../../base/scenario/inputs/input.ts'
import { componentOf } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { FieldError } from '../../controls/FieldError.tsx'
import { focusField } from '../../controls/focus.ts'
import { appState, useDraftProblems } from '../../state/state.ts'
import { capOf } from '../inputs/cap.ts'
import { groupVariants } from '../inputs/layout.ts'
import { isSettingInput } from './groups.ts'

type Props = { readonly input: Input; readonly variants: readonly number[]; readonly scenario: Scenario }

/** A field's error, and what Kafka makes of the value of a setting. */
export function InputMessages(props: Props) {
  const { input, variants, scenario } = props
  return (
    <>
      <FieldError path={input.path(scenario, variants[0])} />
      <Rejection {...props} />
      {isSettingInput(input) && <ValuesInForce {...props} />}
    </>
  )
}

/** Kafka's rejection in another variant that shares this field, or of another setting because of this value. The field's own error has the rest. */
function Rejection({ input, variants, scenario }: Props) {
  const problems = useDraftProblems()
  const paths = variants.map((variant) => input.path(scenario, variant))
  const rejection =
    problems.find(({ path }) => paths.includes(path)) ??
    problems.find(({ path, namedKeys }) =>
      variants.some(
        (variant) =>
          path.startsWith(`variants.${variant}.config.`) && namedKeys?.includes(input.keyIn?.(scenario, variant) ?? ''),
      ),
    )
  if (!rejection || rejection.path === paths[0]) return null
  if (paths.includes(rejection.path)) return <FieldError path={rejection.path} />
  return (
    <span className="complaint" role="note">
      {rejection.what}{' '}
      <button type="button" className="link" onClick={() => focusField(rejection.path)}>
        Go to the setting
      </button>
    </span>
  )
}

/** The lab's notes on a setting in these variants, each once. */
export function marksOf(input: Input, variants: readonly number[], scenario: Scenario): SettingMark[] {
  const { settingMarks } = appState().draft.page.model
  const marks = variants.flatMap((variant) => settingMarks?.(scenario, variant) ?? [])
  return [...new Map(marks.filter(({ key }) => key === input.id).map((mark) => [mark.text, mark])).values()]
}

function ValuesInForce({ input, variants, scenario }: Props) {
  const cap = capOf(scenario, variants, input.id)
  const effective = (_: Scenario, variant: number): Value | undefined => {
    const key = variants.includes(variant) ? input.keyIn?.(scenario, variant) : undefined
    const used = key
      ? effectiveValueOf(scenario.variants[variant], key, componentOf(scenario.world.workload))
      : undefined
    // Kafka reports acks=all as -1.
    const spellings = [String(used?.value), ...(String(used?.value) === '-1' ? ['all'] : [])]
    return used?.rule && !spellings.includes(String(input.get(scenario, variant))) ? used.value : undefined
  }
  return (
    <>
      {groupVariants({ get: effective }, scenario).map((group) => (
        <p key={group[0]} className="in-force">
          Effective value{group.length < variants.length && ` in ${formatVariants(scenario, group)}`}:{' '}
          {formatInputValue(input, effective(scenario, group[0]) ?? '')}
        </p>
      ))}
      {marksOf(input, variants, scenario).map(({ label, text }) => (
        <p key={text} className="in-force" title={text}>
          {label}
        </p>
      ))}
      {cap && (
        <button type="button" className="link" title={`${cap.key} caps it`} onClick={cap.raise}>
          Raise its cap of {cap.value}
        </button>
      )}
    </>
  )
}
