// The fields of a variant that its menu and the complete form share.

import { letterOf } from '../../core/text/letter.ts'
import { releaseName } from '../../kafka/releases.ts'
import { labOf } from '../../labs/lab.ts'
import { setKafkaRelease, setVariantName } from '../../scenario/edit/edit.ts'
import { sanitizeText } from '../../scenario/parse/reader.ts'
import { limits, type Variant } from '../../scenario/scenario.ts'
import { changedSwitches, switchNamed } from '../../scenario/switches.ts'
import { edit, endGesture } from '../state/edits.ts'
import { useAppState } from '../state/state.ts'
import { undo } from '../state/undo.ts'

export type VariantProps = { readonly variant: Variant; readonly index: number }

export function NameField({ variant, index }: VariantProps) {
  return (
    <input
      type="text"
      className="name"
      name={`variants.${index}.name`}
      aria-label={`Name of variant ${letterOf(index)}`}
      autoComplete="off"
      maxLength={limits.nameLength}
      value={variant.name}
      onChange={(event) => rename(index, event.target.value)}
      onBlur={endGesture}
    />
  )
}

/** Sets a variant's name, dropping characters that are not allowed in a link. */
const rename = (index: number, name: string): void =>
  edit((scenario) => setVariantName(scenario, index, sanitizeText(name)), `name ${index}`)

/** Selects the Kafka release. Unsupported releases are listed as disabled, with the reason. */
export function ReleasePicker({ variant, index }: VariantProps) {
  const lab = useAppState((state) => state.draft.scenario.lab)
  const { releases, releaseNotes, notOffered } = labOf({ lab }).form
  return (
    <select
      aria-label={`Kafka release of variant ${letterOf(index)}`}
      title={releaseNotes[variant.kafka]}
      name={`variants.${index}.kafka`}
      value={variant.kafka}
      onChange={(event) => {
        const kafka = event.target.value
        edit((scenario) => setKafkaRelease(scenario, index, kafka))
      }}
    >
      {releases.map((release) => (
        <option key={release.id} value={release.id} title={releaseNotes[release.id]}>
          {release.label}
        </option>
      ))}
      <optgroup label="Not supported">
        {notOffered.map(({ label, reason }) => (
          <option key={label} value={label} disabled title={reason}>
            {label}: {reason}
          </option>
        ))}
      </optgroup>
    </select>
  )
}

/** Lists the overridden switches that the newly selected release does not have. Shown until the next edit. */
export function DroppedSwitches({ variant, index }: VariantProps) {
  const before = useAppState((state) => state.past.at(-1)?.scenario.variants)
  const count = useAppState((state) => state.draft.scenario.variants.length)
  const lab = useAppState((state) => state.draft.scenario.lab)
  const was = before?.length === count ? before[index] : undefined
  if (was === undefined || was.kafka === variant.kafka) return null
  const gone = changedSwitches(was).filter((name) => !labOf({ lab }).behavior.switchesOf(variant.kafka).includes(name))
  if (gone.length === 0) return null
  return (
    <p className="gone" role="status">
      Removed because {releaseName(variant.kafka)} does not have this behavior:{' '}
      {gone.map((name) => switchNamed(name).label).join(', ')}.{' '}
      <button type="button" className="link" onClick={undo}>
        Undo
      </button>
    </p>
  )
}
