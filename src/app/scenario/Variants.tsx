import { lazy, type RefObject, Suspense, useRef, useState } from 'react'
import { letterOf } from '../../core/text/letter.ts'
import { releaseName } from '../../kafka/releases.ts'
import { labOf } from '../../labs/lab.ts'
import { addVariant, copyVariant, removeVariant, setKafkaRelease, setVariantName } from '../../scenario/edit/edit.ts'
import { sanitizeText } from '../../scenario/parse/reader.ts'
import { limits, type Variant } from '../../scenario/scenario.ts'
import { changedSwitches, switchNamed } from '../../scenario/switches.ts'
import { Badge } from '../controls/Badge.tsx'
import { ErrorBoundary } from '../controls/ErrorBoundary.tsx'
import { focusField, useFocusAfterRemoval } from '../controls/focus.ts'
import { Icon } from '../controls/Icon.tsx'
import { edit, endGesture } from '../state/edits.ts'
import { useAppState } from '../state/state.ts'
import { undo } from '../state/undo.ts'
import { overrideChipsOf, suggestedName } from './form/overrideChips.ts'
import { VariantWorld } from './form/VariantWorld.tsx'

const LazyBehavior = lazy(() => import('./form/Behavior.tsx'))

/** The list of variants, with their names, releases and overrides. */
export function Variants() {
  const variants = useAppState((state) => state.draft.scenario.variants)
  const section = useRef<HTMLElement>(null)
  const goToNext = useFocusAfterRemoval(section, '.variant > .name')
  return (
    <section className="part" aria-labelledby="variants" ref={section}>
      <h3 id="variants">
        Variants
        {variants.length < limits.variants && (
          <span className="aside">
            <button type="button" className="link" onClick={addNextVariant}>
              + add
            </button>
            ·
            <button
              type="button"
              className="link"
              onClick={() => edit((scenario) => copyVariant(scenario, variants.length - 1))}
            >
              copy {letterOf(variants.length - 1)}
            </button>
          </span>
        )}
      </h3>
      <ul className="variants">
        {variants.map((variant, index) => (
          <li key={index}>
            <VariantLine
              variant={variant}
              index={index}
              alone={variants.length === 1}
              onRemove={() => goToNext(index)}
            />
          </li>
        ))}
      </ul>
    </section>
  )
}

/** Adds a variant with the newest non-draft release that is not in use yet. */
export function addNextVariant(): void {
  edit((scenario) => {
    const taken = scenario.variants.map((variant) => variant.kafka)
    const next = labOf(scenario).form.releases.findLast((release) => !release.draft && !taken.includes(release.id))
    return addVariant(scenario, next?.id ?? scenario.variants[0]?.kafka ?? '')
  })
}

type LineProps = {
  readonly variant: Variant
  readonly index: number
  readonly alone: boolean
  readonly onRemove: () => void
}

function VariantLine({ variant, index, alone, onRemove }: LineProps) {
  const name = `Name of variant ${letterOf(index)}`
  return (
    <>
      <div className="variant">
        <Badge index={index} />
        <input
          type="text"
          className="name"
          name={`variants.${index}.name`}
          aria-label={name}
          maxLength={limits.nameLength}
          title={variant.name}
          value={variant.name}
          onChange={(event) => rename(index, event.target.value)}
          onBlur={endGesture}
        />
        <ReleasePicker variant={variant} index={index} />
        <button
          type="button"
          className="icon bare"
          aria-label={`Remove variant ${letterOf(index)}`}
          title="Remove this variant"
          disabled={alone}
          onClick={() => {
            onRemove()
            edit((scenario) => removeVariant(scenario, index))
          }}
        >
          <Icon name="remove" />
        </button>
      </div>
      <Tools variant={variant} index={index} />
    </>
  )
}

/** Sets a variant's name, dropping characters that are not allowed in a link. */
const rename = (index: number, name: string): void =>
  edit((scenario) => setVariantName(scenario, index, sanitizeText(name)), `name ${index}`)

/** Selects the Kafka release. Unsupported releases are listed as disabled, with the reason. */
function ReleasePicker({ variant, index }: Pick<LineProps, 'variant' | 'index'>) {
  const lab = useAppState((state) => state.draft.scenario.lab)
  const { releases, releaseNotes, notOffered } = labOf({ lab }).form
  return (
    <select
      aria-label={`Kafka release of variant ${letterOf(index)}`}
      title={releaseNotes[variant.kafka]}
      value={variant.kafka}
      onChange={(event) => {
        const kafka = event.target.value
        edit((scenario) => setKafkaRelease(scenario, index, kafka))
      }}
    >
      {releases.map((release) => (
        <option
          key={release.id}
          value={release.id}
          title={releaseNotes[release.id]}
          className={release.draft ? 'draft' : undefined}
        >
          {release.label}
        </option>
      ))}
      <optgroup label="Not offered">
        {notOffered.map(({ label, reason }) => (
          <option key={label} value={label} disabled title={reason}>
            {label}: {reason}
          </option>
        ))}
      </optgroup>
    </select>
  )
}

type ToolsProps = { readonly variant: Variant; readonly index: number }

/** Buttons that open a variant's behavior and world forms, and chips for its overrides. */
function Tools({ variant, index }: ToolsProps) {
  const letter = letterOf(index)
  const lab = useAppState((state) => state.draft.scenario.lab)
  const { variantWorld } = labOf({ lab }).form
  const [rules, setRules] = useState(false)
  const [own, setOwn] = useState(false)
  const part = useRef<HTMLDivElement>(null)
  return (
    <div ref={part}>
      <div className="variant-tools">
        <button
          type="button"
          className="link"
          aria-label={`Rules of variant ${letter}`}
          aria-haspopup="dialog"
          title="Each rule of its release, to be changed by itself"
          onClick={() => setRules(true)}
        >
          rules
        </button>
        {variantWorld.length > 0 && (
          <button
            type="button"
            className="link"
            aria-label={`Own world of variant ${letter}`}
            aria-expanded={own}
            title={
              !variantWorld.includes('kernel')
                ? 'Latency, seed and faults of this variant only'
                : 'Latency, seed, jitter, kernel and faults of this variant only'
            }
            onClick={() => setOwn(!own)}
          >
            own world
          </button>
        )}
        <NameSuggestion variant={variant} index={index} />
      </div>
      <DroppedSwitches variant={variant} index={index} />
      <OverrideChips variant={variant} index={index} part={part} />
      {own && <VariantWorld variant={variant} index={index} />}
      {rules && (
        <ErrorBoundary>
          <Suspense>
            <LazyBehavior first={index} onClose={() => setRules(false)} />
          </Suspense>
        </ErrorBoundary>
      )}
    </div>
  )
}

/** Lists the overridden switches that the newly selected release does not have. Shown until the next edit. */
function DroppedSwitches({ variant, index }: ToolsProps) {
  const before = useAppState((state) => state.past.at(-1)?.scenario.variants)
  const count = useAppState((state) => state.draft.scenario.variants.length)
  const lab = useAppState((state) => state.draft.scenario.lab)
  const was = before?.length === count ? before[index] : undefined
  if (was === undefined || was.kafka === variant.kafka) return null
  const gone = changedSwitches(was).filter((name) => !labOf({ lab }).behavior.switchesOf(variant.kafka).includes(name))
  if (gone.length === 0) return null
  return (
    <p className="gone" role="status">
      No rule of {releaseName(variant.kafka)}: {gone.map((name) => switchNamed(name).label).join(', ')};{' '}
      <button type="button" className="link" onClick={undo}>
        undo
      </button>{' '}
      brings {gone.length === 1 ? 'it' : 'them'} back.
    </p>
  )
}

/** Suggests a name that describes the variant's overrides, if its current name does not. */
function NameSuggestion({ variant, index }: ToolsProps) {
  const scenario = useAppState((state) => state.draft.scenario)
  const name = suggestedName(scenario, variant, index)
  if (name === undefined) return null
  return (
    <button
      type="button"
      className="link"
      onClick={() => {
        focusField(`variants.${index}.name`)
        edit((before) => setVariantName(before, index, name))
      }}
    >
      call it “{name}”
    </button>
  )
}

type OverrideChipsProps = ToolsProps & { readonly part: RefObject<HTMLElement | null> }

/** A removable chip for each world or behavior override of a variant. */
function OverrideChips({ variant, index, part }: OverrideChipsProps) {
  const scenario = useAppState((state) => state.draft.scenario)
  const goToNext = useFocusAfterRemoval(part, '.differences button', '.variant-tools button')
  const all = overrideChipsOf(scenario, variant, index)
  if (all.length === 0) return null
  return (
    <ul className="differences" aria-label={`What only variant ${letterOf(index)} has`}>
      {all.map(({ key, text, drop }, at) => (
        <li key={key} className="chip changed">
          {text}
          <button
            type="button"
            className="icon bare"
            aria-label={`Drop: ${text}`}
            title="Back to how it was"
            onClick={() => {
              goToNext(at)
              edit(drop)
            }}
          >
            <Icon name="remove" />
          </button>
        </li>
      ))}
    </ul>
  )
}
