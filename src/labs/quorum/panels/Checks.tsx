import { useMemo } from 'react'
import { describeRejection, describeVerdict } from '../../../analysis/verify.ts'
import { focusField } from '../../../app/controls/focus.ts'
import { useVerdicts } from '../../../app/results/useVerdicts.ts'
import { edit } from '../../../app/state/edits.ts'
import { useAppState } from '../../../app/state/state.ts'
import { settingPath } from '../../../kafka/settings/settings.ts'
import { variantName } from '../../../results/variantNames.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import { suggestedTimeoutsFor, type TimeoutAdvice, timeoutAdviceFor, withTimeouts } from '../scenario/advice.ts'
import { FETCH, REQUEST } from '../scenario/settingKeys.ts'

/** Shows whether each variant's timeouts are long enough for its latencies. The checks need no run, and the values that it suggests are verified. */
export default function AdvicePanel() {
  const scenario = useAppState((state) => state.draft.scenario)
  const groups = useMemo(() => groupByAdvice(scenario), [scenario])
  if (groups.length === 0) return null
  const tight = groups.flatMap(({ advice }) => advice).filter(({ holds, moot }) => !holds && !moot).length
  return (
    <section className="part" aria-labelledby="advice">
      <h3 id="advice">
        Timeout checks <span className="aside">{tight === 0 ? 'All passed' : `${tight} failed`}</span>
      </h3>
      {groups.map(({ variants, advice }) => (
        <details key={variants.join()} className="more" open={groups.length < 3}>
          <summary>{variants.map((index) => variantName(scenario, index)).join(' · ')}</summary>
          <Checks advice={advice.filter(isAlwaysShown)} variant={variants[0] ?? 0} />
          {variants.map((index) => (
            <Suggestions key={index} scenario={scenario} variant={index} />
          ))}
          <PassedChecks advice={advice.filter((each) => !isAlwaysShown(each))} variant={variants[0] ?? 0} />
        </details>
      ))}
    </section>
  )
}

/** Failed checks and the fetch timeout margin (I1) are always shown. */
const isAlwaysShown = ({ holds, rule }: TimeoutAdvice): boolean => !holds || rule === 'I1'

type ChecksProps = { readonly advice: readonly TimeoutAdvice[]; readonly variant: number }

function Checks({ advice, variant }: ChecksProps) {
  return (
    <ul className="checks">
      {advice.map(({ about, holds, moot, key, description }) => (
        <li key={about} className={holds ? 'quiet' : 'ruling bad'}>
          <strong>
            {about}: {holds ? 'passed' : moot ? 'does not apply' : 'failed'}.
          </strong>{' '}
          {description}{' '}
          {!holds && (
            <button type="button" className="link" onClick={() => focusField(settingPath(variant, key, 'controller'))}>
              Go to the setting
            </button>
          )}
        </li>
      ))}
    </ul>
  )
}

/** The other checks that pass, collapsed. */
function PassedChecks({ advice, variant }: ChecksProps) {
  if (advice.length === 0) return null
  return (
    <details className="more">
      <summary className="quiet">{advice.length} more passed</summary>
      <Checks advice={advice} variant={variant} />
    </details>
  )
}

const suggestedScenarios = (scenario: Scenario, variant: number): Scenario[] =>
  suggestedTimeoutsFor(scenario, variant).map((timeouts) => withTimeouts(scenario, variant, timeouts))

function Suggestions({ scenario, variant }: { readonly scenario: Scenario; readonly variant: number }) {
  const verdicts = useVerdicts(variant, suggestedScenarios)
  const suggested = suggestedTimeoutsFor(scenario, variant)
  const name = variantName(scenario, variant)
  if (suggested.length === 0) return null
  if (!verdicts) return <p className="quiet">Testing other values for {name}…</p>
  const index = verdicts.findIndex((verdict) => verdict && !verdict.worse)
  const [verdict, timeouts] = [verdicts[index], suggested[index]]
  if (!verdict)
    return (
      <p>
        <b>{name}:</b> {describeRejection(verdicts)}
      </p>
    )
  return (
    <p>
      <b>{name}:</b> Use{' '}
      <code>
        {FETCH}={timeouts.fetchTimeout}
      </code>{' '}
      with{' '}
      <code>
        {REQUEST}={timeouts.requestTimeout}
      </code>
      . {describeVerdict(verdict)}{' '}
      <button
        type="button"
        className="link"
        aria-label={`Apply to variant ${variant + 1}`}
        onClick={() => edit((before) => withTimeouts(before, variant, timeouts))}
      >
        Apply
      </button>
    </p>
  )
}

type Group = { readonly variants: readonly number[]; readonly advice: readonly TimeoutAdvice[] }

/** Groups variants that have identical advice. */
function groupByAdvice(scenario: Scenario): readonly Group[] {
  const groups = new Map<string, { variants: number[]; advice: readonly TimeoutAdvice[] }>()
  scenario.variants.forEach((_, variant) => {
    const advice = timeoutAdviceFor(scenario, variant)
    const key = JSON.stringify(advice)
    const group = groups.get(key)
    if (group) group.variants.push(variant)
    else groups.set(key, { variants: [variant], advice })
  })
  return [...groups.values()].filter(({ advice }) => advice.length > 0)
}
