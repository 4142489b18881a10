import { Fragment } from 'react'
import { Field } from '../../../../app/controls/Field.tsx'
import { unitOfInput } from '../../../../app/controls/fieldUnits.ts'
import { Menu } from '../../../../app/controls/Menu.tsx'
import { errorIdOf, InlineValue } from '../../../../app/sentence/InlineValue.tsx'
import { applyNamedInput } from '../../../../app/state/typing.ts'
import type { Input } from '../../../../base/scenario/inputs/input.ts'
import type { Scenario } from '../../../../base/scenario/scenario.ts'
import { describeOtherRequirements, waitLimitsOf } from '../../waitLimits.ts'
import RequirementsForm from './RequirementsForm.tsx'

type Props = { readonly system: Scenario }

/** `Required: no record fails or is lost. Writes may stop for 20 s, and reads for any time.` */
export function RequirementsSentence({ system }: Props) {
  const others = describeOtherRequirements(system)
  return (
    <div>
      Required:{' '}
      <Menu label={`Required: ${others}`} button={others} className="system-value" align="start">
        {() => <RequirementsForm />}
      </Menu>
      .{' '}
      {waitLimitsOf(system).map((input) => (
        <Fragment key={input.id}>
          {input.lead}
          <LimitField {...{ system, input }} />
        </Fragment>
      ))}
      .
    </div>
  )
}

function LimitField({ system, input }: Props & { readonly input: Input }) {
  const [value, path] = [input.get(system, 0), input.path(system, 0)]
  return (
    <InlineValue>
      <Field
        label={input.label}
        path={path}
        value={value}
        unit={unitOfInput(input)}
        placeholder={input.whenEmpty ?? ''}
        showsProblem={false}
        errorId={errorIdOf(path)}
        onText={(text) => applyNamedInput(input, [0], text)}
      />
    </InlineValue>
  )
}
