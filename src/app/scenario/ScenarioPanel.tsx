import { useEffect, useState } from 'react'
import { toPlainText } from '../../core/text/richText.ts'
import { labs } from '../../labs/index.ts'
import { labOf } from '../../labs/lab.ts'
import { panelsOf } from '../../labs/loadPage.ts'
import { setTitle } from '../../scenario/edit/edit.ts'
import { basePresetOf, describePresetChanges, formerPresetOf, sameWorld } from '../../scenario/findPreset.ts'
import { sanitizeText } from '../../scenario/parse/reader.ts'
import type { Preset } from '../../scenario/preset.ts'
import { limits, type Scenario } from '../../scenario/scenario.ts'
import { RichTextView } from '../controls/RichTextView.tsx'
import ShortAnswer, { usePresetAnswer } from '../results/ShortAnswer.tsx'
import { navigateToScenario } from '../state/addressBar.ts'
import { edit, endGesture } from '../state/edits.ts'
import { useAppState } from '../state/state.ts'
import { convertToSibling } from '../state/switchLab.ts'
import { followEdits } from '../state/view/followEdits.ts'
import { Faults } from './Faults.tsx'
import { Settings } from './form/Settings.tsx'
import { Variants } from './Variants.tsx'

/** The panel that edits the scenario. */
export default function ScenarioPanel() {
  const lab = useAppState((state) => state.draft.scenario.lab)
  const panels = panelsOf({ lab })
  useEffect(followEdits, [])
  return (
    <section className="column question" aria-labelledby="question">
      <header className="column-head">
        <h2 id="question">The question</h2>
      </header>
      <div className="column-body">
        <ScenarioIntro />
        {panels && <panels.World />}
        {labOf({ lab }).form.world !== 'none' && <Faults />}
        <Variants />
        <Settings />
        {panels?.Advice && <panels.Advice />}
      </div>
    </section>
  )
}

/** The scenario's title and, for a preset, its question and things to try. */
function ScenarioIntro() {
  const scenario = useAppState((state) => state.draft.scenario)
  const { title } = scenario
  const { sibling } = labOf(scenario)
  const preset = basePresetOf(scenario)
  return (
    <section className="part asked" aria-label="What is asked">
      <textarea
        className="name"
        name="title"
        aria-label="Title of the question"
        placeholder="Your own question"
        rows={1}
        autoComplete="off"
        maxLength={limits.titleLength}
        title={title}
        value={title}
        onChange={(event) => retitle(event.target.value)}
        onBlur={endGesture}
        onKeyDown={(event) => {
          if (event.key !== 'Enter') return
          event.preventDefault()
          event.currentTarget.blur()
        }}
      />
      {preset && <PresetDescription preset={preset} scenario={scenario} />}
      {sibling && (
        <p className="quiet">
          <button type="button" className="link" onClick={() => void convertToSibling()}>
            Ask the same about {labs.find(({ name }) => name === sibling.name)?.about}
          </button>
        </p>
      )}
    </section>
  )
}

/** Sets the title, dropping characters that are not allowed in a link. */
const retitle = (title: string): void => edit((scenario) => setTitle(scenario, sanitizeText(title)), 'title')

type PresetProps = { readonly preset: Preset; readonly scenario: Scenario }

function PresetDescription({ preset, scenario }: PresetProps) {
  const stands = sameWorld(preset.scenario, scenario)
  return (
    <>
      <p className={stands ? undefined : 'quiet'}>{preset.question}</p>
      <PresetChangeNote preset={preset} scenario={scenario} />
      <ShortAnswer />
      <Explanation preset={preset.id} next={preset.next} />
    </>
  )
}

/** Explains why the scenario differs from its preset: the user edited it, or the link is for an earlier revision. */
function PresetChangeNote({ preset, scenario }: PresetProps) {
  const changed = describePresetChanges(preset.scenario, scenario)
  if (changed === undefined) return null
  if (formerPresetOf(scenario)?.id !== preset.id)
    return <p className="quiet">That is the preset’s question; you have changed {changed} since.</p>
  return (
    <p className="quiet">
      As it was asked before, which the link says.{' '}
      <button type="button" className="link" onClick={() => navigateToScenario(preset.scenario)}>
        As it is asked now
      </button>
    </p>
  )
}

/** The explanation and things to try. The explanation is computed only when expanded. */
function Explanation({ preset, next }: { readonly preset: string; readonly next: string }) {
  const [open, setOpen] = useState(false)
  return (
    <details className="more" onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>How it comes about, and what to try</summary>
      {open && <ExplanationText preset={preset} />}
      <p className="quiet">Try: {next}</p>
    </details>
  )
}

function ExplanationText({ preset }: { readonly preset: string }) {
  const [, ...further] = usePresetAnswer(preset)
  return further.map((richText) => (
    <p key={toPlainText(richText)}>
      <RichTextView richText={richText} />
    </p>
  ))
}
