import { useMemo } from 'react'
import { variantName } from '../../../analysis/results/headline/variantNames.ts'
import { focusField } from '../../../app/controls/focus.ts'
import { SettingGroup } from '../../../app/scenario/drawer/SettingGroup.tsx'
import { useAppState } from '../../../app/state/state.ts'
import { groupBy } from '../../../base/core/groupBy.ts'
import { settingPath } from '../../../base/kafka/settings/settings.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { type TimeoutAdvice, timeoutAdviceFor } from '../scenario/advice.ts'

/** Shows whether each variant's timeouts are long enough for its latencies. The checks need no run. */
export default function ChecksPanel() {
  const scenario = useAppState((state) => state.draft.scenario)
  const groups = useMemo(() => groupByAdvice(scenario), [scenario])
  if (groups.length === 0) return null
  const tight = groups.flatMap(({ advice }) => advice).filter(({ holds, moot }) => !holds && !moot).length
  return (
    <SettingGroup title="Timeout checks" summary={tight === 0 ? 'all passed' : `${tight} failed`}>
      {groups.map(({ variants, advice }) => (
        <details key={variants.join()} className="more" open={groups.length < 3}>
          <summary>{variants.map((index) => variantName(scenario, index)).join(' · ')}</summary>
          <Checks advice={advice.filter(isAlwaysShown)} variant={variants[0] ?? 0} />
          <PassedChecks advice={advice.filter((each) => !isAlwaysShown(each))} variant={variants[0] ?? 0} />
        </details>
      ))}
    </SettingGroup>
  )
}

/** Failed checks and the fetch timeout margin are always shown. */
const isAlwaysShown = ({ holds, rule }: TimeoutAdvice): boolean => !holds || rule === 'idleFetch'

type ChecksProps = { readonly advice: readonly TimeoutAdvice[]; readonly variant: number }

function Checks({ advice, variant }: ChecksProps) {
  return (
    <ul className="checks">
      {advice.map(({ about, holds, moot, key, description }) => (
        <li key={about} className={holds ? 'quiet' : 'value-note bad'}>
          <strong>
            {about}: {describeOutcome(holds, moot)}.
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

function describeOutcome(holds: boolean, isMoot: TimeoutAdvice['moot']): string {
  if (holds) return 'passed'
  return isMoot ? 'does not apply' : 'failed'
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

type Group = { readonly variants: readonly number[]; readonly advice: readonly TimeoutAdvice[] }

/** Groups variants that have identical advice. */
function groupByAdvice(scenario: Scenario): readonly Group[] {
  const all = scenario.variants.map((_, variant) => timeoutAdviceFor(scenario, variant))
  return [...groupBy([...all.keys()], (variant) => JSON.stringify(all[variant])).values()]
    .map((variants) => ({ variants, advice: all[variants[0]] }))
    .filter(({ advice }) => advice.length > 0)
}
