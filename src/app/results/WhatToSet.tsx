import type { Advice } from '../../analysis/results/analysis.ts'
import { describeStep } from '../../analysis/results/analysis.ts'
import { asSentence } from '../../base/core/text/richText.ts'
import { limits } from '../../base/scenario/limits.ts'
import { DottedName, RichTextView, withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { navigateToScenario } from '../state/addressBar.ts'
import { useAnalysis, useRunCount } from '../state/analysis.ts'
import { reportLoadError } from '../state/loadError.ts'
import type { Run } from '../state/state.ts'
import { useAppState } from '../state/state.ts'
import { addChange } from '../state/suggestedEdits.ts'

type Props = { readonly run: Run; readonly variant: number }

/** The tested advice for a variant. */
export function WhatToSet({ run, variant }: Props) {
  const changes = useAnalysis(({ analysis }) => analysis?.advice?.[variant])
  const isCurrent = useAppState((state) => state.run === run && state.draft.scenario === run.scenario)
  const isTesting = useAnalysis((state) => state.isTesting)
  const runs = useRunCount()
  if (isTesting && runs > 0) return <p className="what-to-set quiet">{`Testing… ${runs} runs`}</p>
  if (!isCurrent || !changes?.length) return null
  return (
    <section className="what-to-set" aria-labelledby="what-to-set">
      <h3 id="what-to-set">What to set</h3>
      <ul>
        {changes.map((advice) => (
          <Entry key={advice.label} {...{ run, variant, advice }} />
        ))}
      </ul>
    </section>
  )
}

function Entry({ run, variant, advice }: Props & { readonly advice: Advice }) {
  return (
    <li aria-label={advice.label}>
      {advice.settings.map((setting) => (
        <p key={setting.id}>
          {setting.input.keyIn ? (
            <code>
              <DottedName text={setting.id} />
            </code>
          ) : (
            setting.input.label
          )}{' '}
          <b>{describeStep(setting)}</b>
        </p>
      ))}
      <p title={advice.verified}>
        <RichTextView richText={asSentence([advice.result])} />
      </p>
      {advice.costs.map(({ text, scenario }) => (
        <p key={text} className="quiet">
          {scenario ? (
            <button
              type="button"
              className="link"
              title="Show this run"
              onClick={() => void navigateToScenario(scenario)}
            >
              Cost:
            </button>
          ) : (
            'Cost:'
          )}{' '}
          {withNonBreakingSpaces(text)}
        </p>
      ))}
      <p className="what-to-set-actions">
        <button
          type="button"
          className="link"
          title={run.traces.length < limits.variants ? undefined : 'Replaces a variant that is not compared'}
          onClick={() => addChange(run, variant, advice)}
        >
          {advice.settings[0].input.isShared ? 'Apply' : 'Compare'}
        </button>
        <button
          type="button"
          className="link"
          onClick={() =>
            import('../state/findSafeRange.ts').then(
              ({ findSafeRange }) => findSafeRange(run, variant, advice),
              reportLoadError,
            )
          }
        >
          Find the safe range
        </button>
      </p>
    </li>
  )
}
