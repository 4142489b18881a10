import { Fragment } from 'react'
import { Field } from '../../../../app/controls/Field.tsx'
import { ReleasePicker } from '../../../../app/scenario/VariantFields.tsx'
import { errorIdOf, InlineValue } from '../../../../app/sentence/InlineValue.tsx'
import { OwnSettings } from '../../../../app/sentence/OwnSettings.tsx'
import { applyNamedInput } from '../../../../app/state/typing.ts'
import { formatDecimal } from '../../../../base/core/text/number.ts'
import { releaseName } from '../../../../base/kafka/releases.ts'
import type { Input } from '../../../../base/scenario/inputs/input.ts'
import { inputOf } from '../../../../base/scenario/inputs/inputs.ts'
import type { Scenario } from '../../../../base/scenario/scenario.ts'
import { assumedIdsOf, RELEASE, withStatedSize } from '../../assumedSizes.ts'
import { labReviewOf } from '../../rows.ts'
import type { SentencePart, SystemSize } from '../../systemTypes.ts'
import { Clients } from './Clients.tsx'

type Props = { readonly system: Scenario; onPaste(): void }

/** The period or comma with which a text begins. It stays on the line of the value before it. */
const punctuationOf = (part: SentencePart | undefined): string =>
  typeof part === 'string' && /^[.,]/.test(part) ? part[0] : ''

/** `Kafka 3.9 on 6 brokers in 3 zones. … 3 settings are configured.` */
export function SizesSentence({ system, onPaste }: Props) {
  // The example has one label, so its single values are not marked as assumed.
  const assumed = system.example ? [] : assumedIdsOf(system)
  const viewOf = (part: Exclude<SentencePart, string>) => {
    if (part.kind === 'release') return <Releases system={system} isAssumed={assumed.includes(RELEASE)} />
    if (part.kind === 'clients') return <Clients system={system} name={part.name} onPaste={onPaste} />
    return <SizeField system={system} size={part.size} isAssumed={assumed.includes(part.size.id)} />
  }
  const parts = labReviewOf(system).sentenceOf(system)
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

/** The field has the value of the first variant. A variant with a value of its own keeps it, which reads "3 or 6 brokers". */
function SizeField({ system, size, isAssumed }: ValueProps & { readonly size: SystemSize }) {
  const input = inputOf(system, size.id)
  if (!input) return null
  const values = system.variants.map((_, variant) => Number(input.get(system, variant)))
  const [value] = values
  const variants = [...values.keys()].filter((variant) => values[variant] === value)
  const others = [...new Set(values)].slice(1).map((each) => `or ${formatDecimal(each)} `)
  const path = input.path(system, 0)
  const stating: Input = {
    ...input,
    set: (before, ...change) => withStatedSize(before, size.id, (each) => input.set(each, ...change)),
  }
  return (
    <InlineValue noun={`${others.join('')}${size.nounFor(Math.max(...values))}`} isAssumed={isAssumed}>
      <Field
        label={`Number of ${size.nounFor(2)}${isAssumed ? ', assumed' : ''}`}
        path={path}
        shown={formatDecimal(value)}
        plain={String(value)}
        showsProblem={false}
        errorId={errorIdOf(path)}
        onText={(text) => applyNamedInput(stating, variants, text)}
      />
    </InlineValue>
  )
}
