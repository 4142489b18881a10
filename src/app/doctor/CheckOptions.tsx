// Who reads the text, with the evidence and a way to override it, and what the text does not tell.

import { useId, useState } from 'react'
import { type Assumptions, defaultAssumptions, MAX_ASSUMED_MS } from '../../analysis/doctor/check.ts'
import { componentNames } from '../../analysis/doctor/headline.ts'
import type { Fact } from '../../analysis/doctor/input/context.ts'
import {
  frameworkIds,
  frameworkNames,
  libraries,
  libraryNames,
  syntaxes,
  syntaxNames,
} from '../../analysis/doctor/input/context.ts'
import { isNewer } from '../../analysis/doctor/upgrade/releases.ts'
import { capitalize } from '../../base/core/text/grammar.ts'
import { librdkafkaVersions, newestLibrdkafka } from '../../base/kafka/librdkafka/versions.ts'
import { type ConfigComponent, configComponents } from '../../base/kafka/verdicts/types.ts'
import { exactVersions, minorOf } from '../../base/kafka/versions.ts'
import { parseField } from '../../base/scenario/parse/bounds.ts'
import { Choice } from '../controls/Choice.tsx'
import { Row } from '../controls/Row.tsx'
import { formatFieldDuration } from '../controls/values.ts'
import { editCheck, useDoctor } from '../state/doctor.ts'

type AssumptionField = { readonly key: keyof Assumptions; readonly label: string }

const assumptionFields: readonly AssumptionField[] = [
  { key: 'latency', label: 'Latency, one way' },
  { key: 'handshake', label: 'TCP, TLS and SASL handshakes' },
  { key: 'idleLimit', label: 'Idle limit of a load balancer or NAT' },
  { key: 'timePerRecord', label: 'Processing time per record' },
  { key: 'resendAfter', label: 'The application resends after' },
]
const bounds = { name: 'The time', unit: 'ms', min: 1, max: MAX_ASSUMED_MS } as const

const titleOf = (component: ConfigComponent): string => capitalize(componentNames[component])

const patches = exactVersions.toReversed()
const releaseGroups = { 'Latest patch release': [...new Set(patches.map(minorOf))], 'Exact release': patches }

const CLUSTER_SIZES = [1, 2, 3, 4, 5, 6, 9, 12]

export function CheckOptions() {
  const input = useDoctor((state) => state.input)
  const title = useDoctor((state) => state.section)
  const component = useDoctor((state) => state.component)
  if (!input) return null
  const { syntax, library, kafka } = input.context
  const { context } = input.sections.find((section) => section.title === title) ?? input.sections.at(0) ?? {}
  const hasSeveral = !component && new Set(input.sections.map((section) => section.component)).size > 1
  const isJava = library.value === 'java'
  return (
    <div className="part">
      <Override
        name="Component"
        option="component"
        fact={context?.component}
        values={configComponents}
        labelOf={titleOf}
        unset={hasSeveral ? 'All in the text' : undefined}
      />
      {isJava ? (
        <>
          <ReleaseChoice name="Kafka release" option="kafka" unset={unsetLabel(kafka, String)} />
          <Evidence fact={kafka} />
          <ReleaseChoice name="Upgrade to" option="to" unset="No upgrade" after={kafka.value} />
        </>
      ) : (
        <Override
          name="librdkafka"
          option="librdkafka"
          values={librdkafkaVersions}
          labelOf={String}
          unset={`${newestLibrdkafka} (default)`}
        />
      )}
      <details
        className="more"
        open={input.sections.length === 0 || [syntax, library].some(({ basis }) => basis === 'guess') || undefined}
      >
        <summary>Syntax, library, framework and brokers</summary>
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
          <Override
            name="Framework"
            option="framework"
            fact={context?.framework}
            values={frameworkIds}
            labelOf={(each) => frameworkNames[each]}
          />
        )}
        {isJava && (
          <Override name="Brokers" option="brokers" fact={context?.brokers} values={CLUSTER_SIZES} labelOf={String} />
        )}
      </details>
      <details className="more">
        <summary>Assumptions</summary>
        {assumptionFields.map((field) => (
          <Assumption key={field.key} field={field} />
        ))}
      </details>
    </div>
  )
}

const basisWords = { file: 'found', default: 'default', guess: 'guessed' }

/** The choice that leaves the decision to the check. */
const unsetLabel = <Value,>(fact: Fact<Value> | undefined, labelOf: (value: Value) => string): string =>
  !fact
    ? 'Not known'
    : fact.basis === 'option'
      ? 'Find it in the text'
      : `${labelOf(fact.value)} (${basisWords[fact.basis]})`

function Evidence({ fact }: { readonly fact: Fact<unknown> | undefined }) {
  return fact && fact.basis !== 'option' && <p className="doctor-note doctor-evidence">{fact.evidence}</p>
}

type OverrideProps<Value> = {
  readonly name: string
  readonly option: 'syntax' | 'library' | 'framework' | 'component' | 'brokers' | 'librdkafka'
  readonly fact?: Fact<Value> | undefined
  readonly values: readonly Value[]
  labelOf(value: Value): string
  readonly unset?: string | undefined
}

function Override<Value extends string | number>({ name, option, fact, values, labelOf, unset }: OverrideProps<Value>) {
  const chosen = useDoctor((state) => state[option])
  return (
    <>
      <Choice<string>
        name={name}
        value={String(chosen ?? '')}
        choices={[
          ['', unset ?? unsetLabel(fact, labelOf)],
          ...values.map((each) => [String(each), labelOf(each)] as const),
        ]}
        onChoose={(text) => editCheck({ [option]: values.find((each) => String(each) === text) }, 0)}
      />
      <Evidence fact={fact} />
    </>
  )
}

type ReleaseProps = {
  readonly name: string
  readonly option: 'kafka' | 'to'
  readonly unset: string
  readonly after?: string
}

function ReleaseChoice({ name, option, unset, after }: ReleaseProps) {
  const value = useDoctor((state) => state[option])
  const isOffered = (release: string): boolean => !after || release === value || isNewer(release, after)
  const isNewest = !value && !patches.some(isOffered)
  return (
    <Row name={name}>
      <select
        aria-label={name}
        value={value ?? ''}
        onChange={({ target }) => editCheck({ [option]: target.value || undefined }, 0)}
      >
        <option value="">{unset}</option>
        {isNewest && <option disabled>Choose an older Kafka release first</option>}
        {!isNewest &&
          Object.entries(releaseGroups).map(([label, releases]) => (
            <optgroup key={label} label={label}>
              {releases.filter(isOffered).map((release) => (
                <option key={release}>{release}</option>
              ))}
            </optgroup>
          ))}
      </select>
    </Row>
  )
}

/** An empty field means the default. While the text is invalid, the last valid value applies. */
function Assumption({ field: { key, label } }: { readonly field: AssumptionField }) {
  const { [key]: value, ...others } = useDoctor((state) => state.assumed) ?? {}
  const [text, setText] = useState(value === undefined ? '' : formatFieldDuration(value))
  const [error, setError] = useState<string>()
  const errorId = useId()
  const usual = defaultAssumptions[key]
  const type = (typed: string): void => {
    setText(typed)
    const parsed = typed.trim() === '' ? undefined : parseField(bounds, typed)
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
          placeholder={usual === undefined ? 'never' : formatFieldDuration(usual)}
          value={text}
          onChange={({ target }) => type(target.value)}
        />
      </span>
      {error && (
        <span className="complaint" id={errorId} role="alert">
          {error}
        </span>
      )}
    </Row>
  )
}
