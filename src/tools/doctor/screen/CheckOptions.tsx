// The options below the sentence on how the text was read: its evidence, what else can be overridden, and assumptions.

import { useId, useState } from 'react'
import {
  type Fact,
  frameworkIds,
  frameworkNames,
  libraries,
  libraryNames,
  syntaxes,
  syntaxNames,
} from '../../../analysis/configFiles/context.ts'
import type { ConfigInput } from '../../../analysis/configFiles/types.ts'
import { type FieldUnit, formatInField, readFieldText } from '../../../app/controls/fieldUnits.ts'
import { Row } from '../../../app/controls/Row.tsx'
import { capitalize } from '../../../base/core/text/grammar.ts'
import { parseField } from '../../../base/scenario/parse/bounds.ts'
import { type Assumptions, defaultAssumptions, MAX_ASSUMED_MS } from '../check.ts'
import { type OptionProps, OptionSelect, ReleaseSelect, unsetLabel } from './OptionSelect.tsx'
import { editCheck, useDoctor } from './state.ts'

type AssumptionField = { readonly key: keyof Assumptions; readonly label: string; readonly unit: FieldUnit }

const assumptionFields: readonly AssumptionField[] = [
  { key: 'latency', label: 'Latency, one way', unit: 'ms' },
  { key: 'handshake', label: 'TCP, TLS and SASL handshakes', unit: 'ms' },
  { key: 'idleLimit', label: 'Idle limit of a load balancer or NAT', unit: 's' },
  { key: 'timePerRecord', label: 'Processing time per record', unit: 'ms' },
  { key: 'resendAfter', label: 'Time until the application resends', unit: 's' },
]
const bounds = { name: 'The time', unit: 'ms', min: 1, max: MAX_ASSUMED_MS } as const

const CLUSTER_SIZES = [1, 2, 3, 4, 5, 6, 9, 12]

export function CheckOptions({ id, input }: { readonly id: string; readonly input: ConfigInput }) {
  const title = useDoctor((state) => state.section)
  const { syntax, library, kafka } = input.context
  const { context } = input.sections.find((section) => section.title === title) ?? input.sections.at(0) ?? {}
  const isJava = library.value === 'java'
  return (
    <div id={id} className="doctor-options">
      <Evidence fact={context?.component} about="Component: " />
      {isJava && (
        <>
          <Evidence fact={kafka} about="Release: " />
          <Row name="Upgrade to">
            <ReleaseSelect name="Upgrade to" option="to" unset="No upgrade" after={kafka.value} />
          </Row>
        </>
      )}
      <Override
        name="Syntax"
        option="syntax"
        fact={syntax}
        values={syntaxes}
        labelOf={(each) => capitalize(syntaxNames[each])}
      />
      <Override
        name="Library"
        option="library"
        fact={context && library}
        values={libraries}
        labelOf={(each) => libraryNames[each]}
      />
      {isJava && (
        <>
          <Override
            name="Framework"
            option="framework"
            fact={context?.framework}
            values={frameworkIds}
            labelOf={(each) => frameworkNames[each]}
          />
          <Override name="Brokers" option="brokers" fact={context?.brokers} values={CLUSTER_SIZES} labelOf={String} />
        </>
      )}
      <h2>Assumptions</h2>
      {assumptionFields.map((field) => (
        <Assumption key={field.key} field={field} />
      ))}
    </div>
  )
}

function Evidence({ fact, about }: { readonly fact: Fact<unknown> | undefined; readonly about?: string }) {
  return (
    fact &&
    fact.basis !== 'option' && (
      <p className="doctor-note">
        {about}
        {fact.evidence}
      </p>
    )
  )
}

type OverrideProps<Value> = Omit<OptionProps<Value>, 'unset'> & { readonly fact: Fact<Value> | undefined }

function Override<Value extends string | number>({ fact, ...props }: OverrideProps<Value>) {
  return (
    <>
      <Row name={props.name}>
        <OptionSelect {...props} unset={unsetLabel(fact, props.labelOf)} />
      </Row>
      <Evidence fact={fact} />
    </>
  )
}

/** An empty field means the default. While the text is invalid, the last valid value applies. */
function Assumption({ field: { key, label, unit } }: { readonly field: AssumptionField }) {
  const { [key]: value, ...others } = useDoctor((state) => state.assumed) ?? {}
  const [text, setText] = useState(formatInField(value, unit))
  const [error, setError] = useState<string>()
  const errorId = useId()
  const usual = defaultAssumptions[key]
  const type = (typed: string): void => {
    setText(typed)
    const parsed = typed.trim() === '' ? undefined : parseField(bounds, readFieldText(typed, unit))
    if (parsed && 'problem' in parsed) setError(`${parsed.problem.what} ${parsed.problem.hint}`)
    else {
      setError(undefined)
      editCheck({ assumed: { ...others, ...(parsed && { [key]: parsed.value }) } })
    }
  }
  return (
    <Row name={label}>
      <span className="field">
        <input
          className="number"
          autoComplete="off"
          aria-label={label}
          aria-invalid={error !== undefined}
          aria-describedby={error && errorId}
          placeholder={usual === undefined ? 'never' : formatInField(usual, unit)}
          value={text}
          onChange={({ target }) => type(target.value)}
          onBlur={() => error === undefined && setText(formatInField(value, unit))}
        />
        <span className="unit">{unit}</span>
      </span>
      {error && (
        <span className="complaint" id={errorId} role="alert">
          {error}
        </span>
      )}
    </Row>
  )
}
