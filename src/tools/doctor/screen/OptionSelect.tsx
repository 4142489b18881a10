// The drop-down lists that override how the text is read. The first choice of each leaves the decision to the check.

import type { Fact } from '../../../analysis/configFiles/context.ts'
import { exactVersions, minorOf } from '../../../base/kafka/versions.ts'
import { isNewer } from '../upgrade/releases.ts'
import { editCheck, useDoctor } from './state.ts'

const patches = exactVersions.toReversed()
const releaseGroups = { 'Latest patch release': [...new Set(patches.map(minorOf))], 'Exact release': patches }
const basisWords = { file: 'found', default: 'default', guess: 'guessed' }

/** Returns the label of the first choice, such as `Producer (guessed)`. */
export function unsetLabel<Value>(fact: Fact<Value> | undefined, labelOf: (value: Value) => string): string {
  if (!fact) return 'Not known'
  if (fact.basis === 'option') return 'Find it in the text'
  return `${labelOf(fact.value)} (${basisWords[fact.basis]})`
}

export type OptionProps<Value> = {
  readonly name: string
  readonly option: 'syntax' | 'library' | 'framework' | 'component' | 'brokers' | 'librdkafka' | 'client'
  readonly values: readonly Value[]
  labelOf(value: Value): string
  readonly unset: string
}

export function OptionSelect<Value extends string | number>({
  name,
  option,
  values,
  labelOf,
  unset,
}: OptionProps<Value>) {
  const chosen = useDoctor((state) => state[option])
  return (
    <select
      aria-label={name}
      value={chosen ?? ''}
      onChange={({ target }) => editCheck({ [option]: values.find((each) => String(each) === target.value) }, 0)}
    >
      <option value="">{unset}</option>
      {values.map((each) => (
        <option key={each} value={each}>
          {labelOf(each)}
        </option>
      ))}
    </select>
  )
}

type ReleaseProps = {
  readonly name: string
  readonly option: 'kafka' | 'to'
  readonly unset: string
  /** Only newer releases are offered. */
  readonly after?: string
}

export function ReleaseSelect({ name, option, unset, after }: ReleaseProps) {
  const value = useDoctor((state) => state[option])
  const isOffered = (release: string): boolean => !after || release === value || isNewer(release, after)
  const isNewest = !value && !patches.some(isOffered)
  return (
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
  )
}
