import { useState } from 'react'
import type { Advice } from '../../analysis/answer/proposal.ts'
import { variantName } from '../../analysis/results/headline/variantNames.ts'
import { ownRunOf } from '../../analysis/results/outcomes/tableRuns.ts'
import { formatCount } from '../../base/core/text/grammar.ts'
import { CopyButton } from '../controls/CopyButton.tsx'
import { withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { useAnalysis, useRunCount } from '../state/analysis.ts'
import { edit } from '../state/edits.ts'
import { reportLoadError } from '../state/loadError.ts'
import { type StoredRun, useAppState } from '../state/state.ts'
import { selectedEvent } from '../state/view/view.ts'
import { openFromEdit } from '../sweep/openRun.ts'
import { ProposalVerdict } from './ProposalVerdict.tsx'
import './why.css'

type Props = { readonly run: StoredRun; readonly variant: number }

/** The tab with the tested advice. It opens with the variant that Why explains. */
export function WhatToSet() {
  const run = useAppState((state) => state.run && ownRunOf(state.run))
  const selected = useAppState((state) => selectedEvent(state)?.variant)
  const [chosen, choose] = useState<number>()
  if (!run) return null
  const variant = [chosen, selected].find((each) => each !== undefined && each < run.traces.length) ?? 0
  return (
    <div className="what-to-set advice-tab">
      {run.traces.length > 1 && (
        <label>
          For
          <select aria-label="For the variant" value={variant} onChange={({ target }) => choose(Number(target.value))}>
            {run.traces.map((_, each) => (
              <option key={each} value={each}>
                {variantName(run.scenario, each)}
              </option>
            ))}
          </select>
        </label>
      )}
      <Entries run={run} variant={variant} />
    </div>
  )
}

function Entries({ run, variant }: Props) {
  const changes = useAnalysis(({ advice }) => advice?.[variant])
  const isCurrent = useAppState((state) => state.draft.scenario === run.scenario)
  const isTesting = useAnalysis((state) => state.isTesting)
  const isPlaying = useAppState((state) => state.playing)
  const error = useAnalysis((state) => state.error)
  const runs = useRunCount()
  if (error) return <p className="complaint">The changes could not be tested: {error}</p>
  if (isTesting && isPlaying) return <p className="quiet">Pause the playback to see which settings to change.</p>
  if (isTesting) return <p className="quiet">{runs > 0 ? `Testing… ${formatCount(runs, 'run')}` : 'Testing…'}</p>
  if (!isCurrent || !changes)
    return <p className="quiet">Recommended settings appear here after the scenario has run.</p>
  if (changes.length === 0) return <p className="quiet">There is no change to recommend.</p>
  return (
    <ul>
      {changes.map((advice) => (
        <Entry key={advice.label} {...{ run, variant, advice }} />
      ))}
    </ul>
  )
}

function Entry({ run, variant, advice }: Props & { readonly advice: Advice }) {
  const { comparison } = advice
  return (
    <li aria-label={advice.label}>
      <AdviceText advice={advice} />
      {!comparison && run.traces.length > 1 && <p className="quiet">Apply makes this change in all variants.</p>}
      <p className="what-to-set-actions">
        <button type="button" onClick={() => edit((scenario) => advice.apply(scenario, variant))}>
          Apply
        </button>
        {comparison && (
          <button type="button" className="link" onClick={() => openFromEdit(comparison)}>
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

/** A change with its owner, its lines, its gain and its cost. */
const AdviceText = ({ advice }: { readonly advice: Advice }) => (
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
    <ProposalVerdict proposal={advice} onOpen={openFromEdit} />
    {(advice.verified || advice.note) && (
      <p className="quiet">{[advice.verified, advice.note].filter(Boolean).join(' ')}</p>
    )}
  </>
)
