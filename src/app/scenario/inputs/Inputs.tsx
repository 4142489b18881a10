import { formatVariants } from '../../../analysis/results/variantNames.ts'
import type { Value } from '../../../base/kafka/settings/types.ts'
import { effectiveValueOf } from '../../../base/kafka/settings/validation.ts'
import { formatInputValue, type Input } from '../../../base/scenario/inputs/input.ts'
import { mentionsSetting } from '../../../base/scenario/inputs/settingValues.ts'
import { componentOf } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { FieldError } from '../../controls/FieldError.tsx'
import { useAppState } from '../../state/state.ts'
import { InputSlider } from './InputSlider.tsx'
import { groupVariants } from './layout.ts'
import { useShownInputs } from './shownInputs.ts'
import './inputs.css'
import { Fragment, useId } from 'react'

/** All inputs that the scenario is about, and those that the user has changed. */
export function Inputs() {
  const { scenario, page } = useAppState((state) => state.draft)
  return useShownInputs().map(({ input, groups }) => {
    const Own = page.inputRows?.[input.id] ?? Fragment
    return (
      <Own key={input.id}>
        {groups.map((variants) => (
          <InputWithMessages key={variants[0]} {...{ input, variants, scenario }} isSplit={groups.length > 1} />
        ))}
      </Own>
    )
  })
}

function InputWithMessages(props: GroupProps & { readonly isSplit: boolean }) {
  const errorId = useId()
  return (
    <>
      <InputSlider {...props} errorId={errorId} />
      <div id={errorId}>
        <Messages {...props} />
      </div>
    </>
  )
}

type GroupProps = { readonly input: Input; readonly variants: readonly number[]; readonly scenario: Scenario }

/** A field's error, the rejection that it causes in another setting, and the value that Kafka uses instead. */
function Messages({ input, variants, scenario }: GroupProps) {
  const notice = useAppState((state) => state.notice)
  const path = input.path(scenario, variants[0])
  const rejection = (notice?.kind === 'refused' ? notice.problems : []).find((problem) =>
    variants.some((index) => {
      const key = input.keyIn?.(scenario, index)
      return key && problem.path.startsWith(`variants.${index}.config.`) && mentionsSetting(problem.what, key)
    }),
  )
  const effective = (_: Scenario, variant: number): Value | undefined => {
    const key = variants.includes(variant) ? input.keyIn?.(scenario, variant) : undefined
    const used = key
      ? effectiveValueOf(scenario.variants[variant], key, componentOf(scenario.world.workload))
      : undefined
    return used?.rule && String(used.value).replace(/^-1$/, 'all') !== String(input.get(scenario, variant))
      ? used.value
      : undefined
  }
  return (
    <>
      <FieldError path={path} />
      {rejection && rejection.path !== path && <FieldError path={rejection.path} />}
      {groupVariants({ get: effective }, scenario).map((group) => (
        <p key={group[0]} className="in-force">
          Effective value in {formatVariants(scenario, group)}:{' '}
          {formatInputValue(input, effective(scenario, group[0]) ?? '')}
        </p>
      ))}
    </>
  )
}
