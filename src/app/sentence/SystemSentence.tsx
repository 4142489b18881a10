import { Fragment, type ReactNode } from 'react'
import { realKeyOf } from '../../analysis/results/applied.ts'
import { formatDecimal } from '../../base/core/text/number.ts'
import { releaseName } from '../../base/kafka/releases.ts'
import type { Value } from '../../base/kafka/settings/types.ts'
import { effectiveValueOf } from '../../base/kafka/settings/validation.ts'
import { inputOf, releaseInput, setInput } from '../../base/scenario/inputs/inputs.ts'
import { componentOf, labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { SentencePart, SystemSize } from '../../base/scenario/sentence.ts'
import { Field } from '../controls/Field.tsx'
import { unitOfInput } from '../controls/fieldUnits.ts'
import { groupVariants } from '../scenario/inputs/layout.ts'
import { ReleasePicker } from '../scenario/VariantFields.tsx'
import { applyInput, parseInVariants } from '../state/typing.ts'
import { listSizeWords } from '../words/sizes.ts'
import { errorIdOf, InlineValue } from './InlineValue.tsx'
import { OwnSettings } from './OwnSettings.tsx'

type Props = {
  readonly system: Scenario
  /** The variants whose values it states. An edit also applies to the others that have the same value. */
  readonly described: readonly number[]
  /** It leaves out the settings in which the variants differ, because a table has them. */
  readonly omitsDiffering?: boolean
  /** The ids of the sizes that are marked as assumed. */
  readonly assumedSizes?: readonly string[]
  readonly isReleaseAssumed?: boolean
  /** Returns the control that shows the name of the clients, and lets the user choose others. */
  renderClients(name: string): ReactNode
  /** Returns the system after `setSize`, with whatever else follows when the user states that size. */
  stateSize?(system: Scenario, id: string, setSize: (system: Scenario) => Scenario): Scenario
}

/** The period or comma with which a text begins. It stays on the line of the value before it. */
const punctuationOf = (part: SentencePart | undefined): string =>
  typeof part === 'string' && /^[.,]/.test(part) ? part[0] : ''

/** `Kafka 3.9 on 6 brokers in 3 zones. … 3 settings are configured.` */
export function SystemSentence(props: Props) {
  const { system, described, assumedSizes = [], isReleaseAssumed = false, renderClients, stateSize } = props
  const variants = described.map((variant) => system.variants[variant])
  const parts = labOf(system).ownSystem?.sentenceOf({ ...system, variants }) ?? []
  const statedKeys = parts.filter((part) => typeof part !== 'string' && part.kind === 'setting').map(({ id }) => id)
  const viewOf = (part: Exclude<SentencePart, string>): ReactNode => {
    if (part.kind === 'release') return <Releases {...{ system, described }} isAssumed={isReleaseAssumed} />
    if (part.kind === 'setting') return describeSetting({ ...system, variants }, part.id)
    if (part.kind === 'clients') return renderClients(part.name)
    return <SizeField {...{ system, described, stateSize }} size={part} isAssumed={assumedSizes.includes(part.id)} />
  }
  return (
    <div>
      {parts.map((part, n) =>
        typeof part === 'string' ? (
          part.slice(typeof parts[n - 1] === 'object' ? punctuationOf(part).length : 0)
        ) : (
          <span key={n} className={part.kind === 'setting' ? undefined : 'system-part'}>
            {viewOf(part)}
            {punctuationOf(parts.at(n + 1))}
          </span>
        ),
      )}{' '}
      <OwnSettings {...{ system, described, statedKeys }} omitsDiffering={props.omitsDiffering} />
    </div>
  )
}

/** Returns words such as ` with acks=all`, or none if no variant has the setting. */
function describeSetting({ variants, world }: Scenario, id: string): string {
  const settings = variants.map((variant) => effectiveValueOf(variant, id, componentOf(world.workload)))
  const texts = settings
    .filter((setting) => setting !== undefined)
    .map(({ key, value }) => `${realKeyOf(key)}=${value}`)
  return texts.length > 0 ? ` with ${[...new Set(texts)].join(' or ')}` : ''
}

type ValueProps = Pick<Props, 'system' | 'described'> & { readonly isAssumed: boolean }

/** Each release is named once, and its list changes all variants that have it. */
function Releases({ system, described, isAssumed }: ValueProps) {
  const groups = groupVariants(releaseInput, system).filter((group) =>
    group.some((variant) => described.includes(variant)),
  )
  return groups.map(([index, ...others], position) => (
    <Fragment key={index}>
      {position > 0 && ' or '}
      <InlineValue text={releaseName(system.variants[index].kafka)} isAssumed={isAssumed && position === 0}>
        <ReleasePicker
          variant={system.variants[index]}
          index={index}
          alsoFor={others}
          label={groups.length === 1 ? 'Kafka release' : undefined}
        />
      </InlineValue>
    </Fragment>
  ))
}

type SizeProps = ValueProps & { readonly size: SystemSize; readonly stateSize: Props['stateSize'] }

/** The field has the value of the first variant. A variant with a value of its own keeps it, which reads "3 or 6 brokers". */
function SizeField({ system, described, size, isAssumed, stateSize }: SizeProps) {
  const input = inputOf(system, size.id)
  if (!input) return null
  const value = input.get(system, described[0])
  const variants = [...system.variants.keys()].filter((variant) => input.get(system, variant) === value)
  const values = described.map((variant) => Number(input.get(system, variant)))
  const others = [...new Set(values)].slice(1).map((other) => `or ${formatDecimal(other)} `)
  const path = input.path(system, variants[0])
  const isDuration = input.bounds?.unit === 'ms'
  const label = isDuration ? input.label : `Number of ${size.nounFor(2)}`
  const fallback = size.fallbackId && inputOf(system, size.fallbackId)?.get(system, described[0])

  const setSize = (before: Scenario, typed: Value | undefined): Scenario => {
    const set = (scenario: Scenario): Scenario => setInput(scenario, input, variants, typed)
    // The user who types an assumed value again has stated it, so this is an edit even if the number stays.
    return stateSize ? stateSize(before, size.id, set) : set(before)
  }
  const enterSize = (text: string): void =>
    applyInput(
      path,
      text,
      (scenario) => parseInVariants(input, scenario, variants, text),
      (typed) => (before) => setSize(before, typed),
    )
  return (
    <InlineValue noun={`${others.join('')}${size.nounFor(Math.max(...values))}`} isAssumed={isAssumed}>
      <Field
        label={isAssumed ? `${label}, assumed` : label}
        path={path}
        value={value ?? fallback}
        unit={isDuration ? unitOfInput(input) : ''}
        keys={listSizeWords(input, system)}
        showsProblem={false}
        errorId={errorIdOf(path)}
        onText={enterSize}
      />
    </InlineValue>
  )
}
