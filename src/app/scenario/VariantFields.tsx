// The fields of a variant that its menu and the complete form share.

import { describeReleaseBasis } from '../../analysis/results/notes/releaseBasis.ts'
import { listedRelease } from '../../base/kafka/releases.ts'
import { setClient } from '../../base/scenario/edit/clients.ts'
import { setKafkaRelease, setVariantName } from '../../base/scenario/edit/edit.ts'
import { releaseInput } from '../../base/scenario/inputs/inputs.ts'
import { labOf } from '../../base/scenario/labs.ts'
import { limits } from '../../base/scenario/limits.ts'
import { sanitizeText } from '../../base/scenario/parse/reader.ts'
import { parseKafkaVersion } from '../../base/scenario/parse/versions.ts'
import type { Variant } from '../../base/scenario/scenario.ts'
import { typingIn } from '../../drawing/timeline/editGesture.ts'
import { Row } from '../controls/Row.tsx'
import { edit, endGesture } from '../state/edits.ts'
import { useAppState } from '../state/state.ts'
import { ClientPickers } from './ClientPickers.tsx'
import { useReleaseNotes } from './useReleaseNotes.ts'
import { VersionField } from './VersionField.tsx'

export type VariantProps = { readonly variant: Variant; readonly index: number }

export function NameField({ variant, index }: VariantProps) {
  return (
    <input
      type="text"
      className="name"
      name={`variants.${index}.name`}
      aria-label={`Name of variant ${index + 1}`}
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
  edit((scenario) => setVariantName(scenario, index, sanitizeText(name)), typingIn(`name ${index}`))

type PickerProps = VariantProps & {
  readonly label?: string | undefined
  /** Further variants that get the chosen release. */
  readonly alsoFor?: readonly number[]
}

/** Selects the Kafka release. Unsupported releases are listed as disabled, with the reason. */
export function ReleasePicker({ variant, index, label, alsoFor = [] }: PickerProps) {
  const lab = useAppState((state) => state.draft.scenario.lab)
  const { releases, notOffered = [] } = labOf({ lab })
  const releaseNotes = useReleaseNotes()
  const listed = listedRelease(releases, variant.kafka)
  return (
    <select
      aria-label={label ?? `Kafka release of variant ${index + 1}`}
      title={listed && releaseNotes[listed.id]}
      name={`variants.${index}.kafka`}
      value={variant.kafka}
      onChange={(event) => {
        const kafka = event.target.value
        edit((scenario) => releaseInput.set(scenario, [index, ...alsoFor], kafka))
      }}
    >
      {listed?.id !== variant.kafka && <option>{variant.kafka}</option>}
      {releases.map((release) => (
        <option key={release.id} value={release.id} title={releaseNotes[release.id]}>
          {release.label}
        </option>
      ))}
      {notOffered.length > 0 && (
        <optgroup label="Not supported">
          {notOffered.map(({ label, reason }) => (
            <option key={label} value={label} disabled title={reason}>
              {label}: {reason}
            </option>
          ))}
        </optgroup>
      )}
    </select>
  )
}

/** A field for any Kafka version, and the recorded release that the variant follows. */
export function TypedRelease({ variant, index }: VariantProps) {
  const lab = useAppState(({ draft }) => labOf(draft.scenario))
  return (
    <>
      <VersionField
        label={`Kafka version of variant ${index + 1}`}
        example="3.9.1"
        parse={(text) => parseKafkaVersion(text, `variants.${index}.kafka`, lab)}
        onVersion={(kafka) => edit((scenario) => setKafkaRelease(scenario, index, kafka))}
      />
      <p className="release-note" aria-live="polite">
        {describeReleaseBasis(lab, variant.kafka)}
      </p>
    </>
  )
}

export function VariantClients({ variant, index }: VariantProps) {
  const scenario = useAppState((state) => state.draft.scenario)
  return (
    <ClientPickers
      {...{ scenario, variant }}
      suffix={` of variant ${index + 1}`}
      onChoose={(role, client) => edit((before) => setClient(before, index, role, client))}
    />
  )
}

export default function VariantMenuFields({ variant, index }: VariantProps) {
  return (
    <div className="variant-fields">
      <Row name="Release">
        <ReleasePicker variant={variant} index={index} />
      </Row>
      <TypedRelease variant={variant} index={index} />
      <VariantClients variant={variant} index={index} />
      <Row name="Name">
        <NameField variant={variant} index={index} />
      </Row>
    </div>
  )
}
