import { type ReactNode, useRef } from 'react'
import { describeRejection, describeVerdict } from '../../../analysis/verify.ts'
import { RichTextView } from '../../../app/controls/RichTextView.tsx'
import { useVerdicts } from '../../../app/results/useVerdicts.ts'
import { edit } from '../../../app/state/edits.ts'
import { useAppState } from '../../../app/state/state.ts'
import { settingOf } from '../../../kafka/settings/settings.ts'
import { variantName } from '../../../results/variantNames.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import type { Fix } from '../advice/batches.ts'
import { applyFix, checkBatches, fixesFor } from '../advice/batches.ts'
import {
  describeBatches,
  describeCosts,
  describeCrash,
  describeFix,
  describeOverload,
  formatFix,
  verdictTexts,
} from '../advice/texts.ts'
import { groupWorldOf } from '../scenario/compile.ts'
import type { GroupWorld } from '../scenario/world.ts'
import './advice.css'

/** Shows which batch size or timeout is enough in each variant, and what it costs. */
export default function Advice() {
  const scenario = useAppState((state) => state.draft.scenario)
  const overload = describeOverload(groupWorldOf(scenario, 0))
  return (
    <div className="batch-advice">
      <p className="quiet">
        A timeout is enough if it covers the heartbeat that reports a rebalance, the batches until a consumer has
        responded, and 1 more batch as a margin.
      </p>
      {overload && <p className="ruling">{overload}</p>}
      {scenario.variants.map((_, variant) => (
        <VariantAdvice key={variant} scenario={scenario} variant={variant} />
      ))}
    </div>
  )
}

/** A switch can give a heartbeat thread to a release that lacks its setting. */
const fixesIn = (scenario: Scenario, variant: number): Fix[] =>
  fixesFor(groupWorldOf(scenario, variant)).filter((fix) =>
    fix.every(({ key }) => settingOf(scenario.variants[variant].kafka, key, 'group')),
  )

const fixedScenarios = (scenario: Scenario, variant: number): Scenario[] =>
  fixesIn(scenario, variant).map((fix) => applyFix(scenario, variant, fix))

function VariantAdvice({ scenario, variant }: { readonly scenario: Scenario; readonly variant: number }) {
  const summary = useRef<HTMLParagraphElement>(null)
  const name = variantName(scenario, variant)
  const world = groupWorldOf(scenario, variant)
  const fixes = fixesIn(scenario, variant)
  const verdicts = useVerdicts(variant, fixedScenarios)
  const { verdict } = checkBatches(world)
  return (
    <>
      <h3>{name}</h3>
      <p ref={summary} tabIndex={-1}>
        <strong className={verdict === 'too long' || verdict === 'rebalance' ? 'bad' : undefined}>
          {verdictTexts[verdict]}
        </strong>{' '}
        <RichTextView richText={describeBatches(world)} />
      </p>
      <ul>
        <Option world={world}>
          <b>Current settings</b>
          <p className="quiet">
            <RichTextView richText={describeCrash(world)} />
          </p>
        </Option>
        {fixes.map((fix, n) => {
          const tested = verdicts?.[n]
          if (!tested || tested.worse) return null
          const change = (before: Scenario): Scenario => applyFix(before, variant, fix)
          const apply = (): void => {
            // The button is about to disappear.
            summary.current?.focus()
            edit(change)
          }
          return (
            <Option key={fix[0].key} world={groupWorldOf(change(scenario), variant)}>
              <div>
                <code>{formatFix(fix)}</code>
                <button type="button" aria-label={`Apply ${formatFix(fix)} to variant ${variant + 1}`} onClick={apply}>
                  Apply
                </button>
              </div>
              <p className="quiet">
                {describeFix(fix, world, scenario.variants[variant])} {describeVerdict(tested)}
              </p>
            </Option>
          )
        })}
      </ul>
      {fixes.length > 0 && !verdicts?.some((each) => each && !each.worse) && (
        <p className="quiet">{verdicts ? describeRejection(verdicts) : 'Testing other values…'}</p>
      )}
    </>
  )
}

/** A choice of settings with its costs. */
function Option({ world, children }: { readonly world: GroupWorld; readonly children: ReactNode }) {
  return (
    <li>
      {children}
      <dl>
        {describeCosts(world).map(([what, cost]) => (
          <div key={what}>
            <dt>{what}</dt>
            <dd>{cost}</dd>
          </div>
        ))}
      </dl>
    </li>
  )
}
