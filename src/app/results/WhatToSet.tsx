import { useEffect, useRef } from 'react'
import type { Advice } from '../../analysis/results/analysis.ts'
import { variantName } from '../../analysis/results/headline/variantNames.ts'
import { limits } from '../../base/scenario/limits.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { CopyButton } from '../controls/CopyButton.tsx'
import { withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { navigateToScenario } from '../state/addressBar.ts'
import { showsAdvice, useAnalysis, useRunCount } from '../state/analysis.ts'
import { reportLoadError } from '../state/loadError.ts'
import type { Run } from '../state/state.ts'
import { useAppState } from '../state/state.ts'
import { addChange, applyAdvice } from '../state/suggestedEdits.ts'
import { changeView } from '../state/view/changeView.ts'

type Props = { readonly run: Run; readonly variant: number }

/** The tested advice for a variant. Its trials start when it is open. */
export function WhatToSet({ run, variant }: Props) {
  const changes = useAnalysis(({ analysis }) => analysis?.advice?.[variant])
  const isCurrent = useAppState((state) => state.run === run && state.draft.scenario === run.scenario)
  const isTesting = useAnalysis((state) => state.isTesting)
  const runs = useRunCount()
  const isOpen = useAppState(showsAdvice)
  const isDone = isCurrent && !isTesting
  const section = useRef<HTMLElement>(null)
  // The stories can fill the panel, so it scrolls to the advice when that opens or arrives. The page itself stays.
  const stage = isOpen && (isDone ? 'done' : 'testing')
  useEffect(() => {
    const panel = section.current?.closest('.side-panel')
    if (stage && panel && section.current) panel.scrollTop = section.current.offsetTop
  }, [stage])
  return (
    <section ref={section} className="what-to-set" aria-label="What to set">
      <button
        type="button"
        className="link"
        aria-expanded={isOpen}
        onClick={() => changeView({ showsAdvice: !isOpen })}
      >
        What to set <span aria-hidden>{isOpen ? '▾' : '›'}</span>
      </button>

      {isOpen && run.traces.length > 1 && <p className="quiet">Variant: {variantName(run.scenario, variant)}</p>}
      {isOpen && isTesting && <p className="quiet">{runs > 0 ? `Testing… ${runs} runs` : 'Testing…'}</p>}
      {isOpen && isDone && changes?.length === 0 && <p className="quiet">There is no change to recommend.</p>}
      {isOpen && isDone && changes && changes.length > 0 && (
        <ul>
          {changes.map((advice) => (
            <Entry key={advice.label} {...{ run, variant, advice }} />
          ))}
        </ul>
      )}
    </section>
  )
}

function Entry({ run, variant, advice }: Props & { readonly advice: Advice }) {
  return (
    <li aria-label={advice.label}>
      <AdviceText advice={advice} />
      <p className="what-to-set-actions">
        <button type="button" className="link" onClick={() => applyAdvice(variant, advice)}>
          Apply
        </button>
        {!advice.settings.some(({ input }) => input.isShared) && (
          <button
            type="button"
            className="link"
            title={run.traces.length < limits.variants ? undefined : 'Replaces a variant that is not compared'}
            onClick={() => addChange(run, variant, advice)}
          >
            Compare
          </button>
        )}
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

/** A change with its owner, its lines, its result and its costs. */
export const AdviceText = ({
  advice,
  onRun = (run) => void navigateToScenario(run),
}: {
  readonly advice: Advice
  readonly onRun?: (scenario: Scenario) => void
}) => (
  <>
    {advice.applied.map(({ owner, heading, lines }) => (
      <div key={owner}>
        <p className="what-to-set-heading">
          <b>{withNonBreakingSpaces(heading)}</b>
          {lines.length > 0 && <CopyButton label="Copy" text={() => `${lines.join('\n')}\n`} />}
        </p>
        {lines.map((line) => (
          <code key={line}>
            {line.replace(/=.*/, '')}
            <wbr />
            {/=.*/.exec(line)?.[0]}
          </code>
        ))}
      </div>
    ))}
    <p title={`${advice.result}. ${advice.verified ?? ''}`.trim()}>{withNonBreakingSpaces(advice.shortResult)}</p>
    {advice.note && <p className="quiet">{advice.note}</p>}
    {advice.costs.map(({ text, scenario }) => (
      <p key={text} className="quiet">
        {scenario ? (
          <button type="button" className="link" title="Show this run" onClick={() => onRun(scenario)}>
            Cost:
          </button>
        ) : (
          'Cost:'
        )}{' '}
        {withNonBreakingSpaces(text)}
      </p>
    ))}
  </>
)
