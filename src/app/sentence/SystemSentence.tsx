import { Fragment, type ReactNode } from 'react'
import { formatDecimal } from '../../base/core/text/number.ts'
import { releaseName } from '../../base/kafka/releases.ts'
import { inputOf, setInput } from '../../base/scenario/inputs/inputs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { SentencePart, SystemSize } from '../../base/scenario/sentence.ts'
import { Field } from '../controls/Field.tsx'
import { ReleasePicker } from '../scenario/VariantFields.tsx'
import { applyInput, parseInVariants } from '../state/typing.ts'
import { errorIdOf, InlineValue } from './InlineValue.tsx'
import { OwnSettings } from './OwnSettings.tsx'

type Props = {
  readonly system: Scenario
  readonly parts: readonly SentencePart[]
  /** The ids of the sizes that are marked as assumed. */
  readonly assumedSizes: readonly string[]
  readonly isReleaseAssumed: boolean
  /** Returns the control that shows the name of the clients, and lets the user choose others. */
  renderClients(name: string): ReactNode
  /** Returns the system after `setSize`, with whatever else follows when the user states that size. */
  stateSize(system: Scenario, id: string, setSize: (system: Scenario) => Scenario): Scenario
}

/** The period or comma with which a text begins. It stays on the line of the value before it. */
const punctuationOf = (part: SentencePart | undefined): string =>
  typeof part === 'string' && /^[.,]/.test(part) ? part[0] : ''

/** `Kafka 3.9 on 6 brokers in 3 zones. … 3 settings are configured.` */
export function SystemSentence({ system, parts, assumedSizes, isReleaseAssumed, renderClients, stateSize }: Props) {
  const viewOf = (part: Exclude<SentencePart, string>): ReactNode => {
    if (part.kind === 'release') return <Releases system={system} isAssumed={isReleaseAssumed} />
    if (part.kind === 'clients') return renderClients(part.name)
    const isAssumed = assumedSizes.includes(part.size.id)
    return <SizeField system={system} size={part.size} isAssumed={isAssumed} stateSize={stateSize} />
  }
  return (
    <div>
      {parts.map((part, n) =>
        typeof part === 'string' ? (
          part.slice(punctuationOf(part).length)
        ) : (
          <span key={n} className="system-part">
            {viewOf(part)}
            {punctuationOf(parts.at(n + 1))}
          </span>
        ),
      )}{' '}
      <OwnSettings system={system} />
    </div>
  )
}

type ValueProps = { readonly system: Scenario; readonly isAssumed: boolean }

const Releases = ({ system, isAssumed }: ValueProps) =>
  system.variants.map((variant, index) => (
    <Fragment key={index}>
      {index > 0 && ' or '}
      <InlineValue text={releaseName(variant.kafka)} isAssumed={isAssumed && index === 0}>
        <ReleasePicker {...{ variant, index }} label={system.variants.length === 1 ? 'Kafka release' : undefined} />
      </InlineValue>
    </Fragment>
  ))

type SizeProps = ValueProps & Pick<Props, 'stateSize'> & { readonly size: SystemSize }

/** The field has the value of the first variant. A variant with a value of its own keeps it, which reads "3 or 6 brokers". */
function SizeField({ system, size, isAssumed, stateSize }: SizeProps) {
  const input = inputOf(system, size.id)
  if (!input) return null
  const values = system.variants.map((_, variant) => Number(input.get(system, variant)))
  const [value] = values
  const variants = [...values.keys()].filter((variant) => values[variant] === value)
  const others = [...new Set(values)].slice(1).map((each) => `or ${formatDecimal(each)} `)
  const path = input.path(system, 0)
  // The user who types an assumed value again has stated it, so this is an edit even if the number stays.
  const enterSize = (text: string): void =>
    applyInput(
      path,
      text,
      (scenario) => parseInVariants(input, scenario, variants, text),
      (typed) => (before) => stateSize(before, size.id, (stated) => setInput(stated, input, variants, typed)),
    )
  return (
    <InlineValue noun={`${others.join('')}${size.nounFor(Math.max(...values))}`} isAssumed={isAssumed}>
      <Field
        label={`Number of ${size.nounFor(2)}${isAssumed ? ', assumed' : ''}`}
        path={path}
        value={value}
        showsProblem={false}
        errorId={errorIdOf(path)}
        onText={enterSize}
      />
    </InlineValue>
  )
}
