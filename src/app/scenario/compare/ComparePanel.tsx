// The panel Compare. It lists what the two drawn variants differ in, and takes a further difference in one field.

import { useEffect } from 'react'
import { ordinalWord } from '../../../base/core/text/grammar.ts'
import type { VariantPair } from '../../../base/scenario/inputs/variantDifferences.ts'
import { limits } from '../../../base/scenario/limits.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { FieldError } from '../../controls/FieldError.tsx'
import { navigateToScenario } from '../../state/addressBar.ts'
import { resetComparePanel, useComparePanel } from '../../state/comparePanel.ts'
import { keepScenario } from '../../state/goToReview.ts'
import { reportLoadError } from '../../state/loadError.ts'
import { appState, useAppState } from '../../state/state.ts'
import { pageTools } from '../../tools.ts'
import { ProtocolNotice } from '../inputs/ProtocolNotice.tsx'
import { BeforeAndAfter } from './BeforeAndAfter.tsx'
import { commit, comparedPairIn, listRows, prepare } from './comparison.ts'
import { DifferenceTable } from './DifferenceTable.tsx'
import { EntryField } from './EntryField.tsx'
import './compare.css'

/** The lab whose scenarios the review can test. */
const REVIEWED_LAB = 'failover'

export default function ComparePanel() {
  const { scenario, invalidInputs } = useAppState((state) => state.draft)
  const keptIds = useComparePanel((state) => state.keptIds)
  // A selector must return the same value for the same state, which a new array is not.
  useAppState((state) => comparedPairIn(state)?.join())
  const pair = comparedPairIn(appState())
  useEffect(() => resetComparePanel, [])

  const rows = pair ? listRows(scenario, pair, keptIds) : []
  const rowPaths = rows.flatMap(({ input }) => pair?.map((variant) => input?.path(scenario, variant)) ?? [])
  const otherInvalidPaths = Object.keys(invalidInputs).filter((path) => !rowPaths.includes(path))
  return (
    <div className="compare">
      {otherInvalidPaths.map((path) => (
        <FieldError key={path} path={path} showsText />
      ))}
      {pair && rows.length > 0 && <DifferenceTable {...{ scenario, pair, rows }} />}
      <ProtocolNotice />
      <EntryField {...{ scenario, pair }} hasRows={rows.length > 0} />
      <div className="compare-links">
        <BeforeAndAfter />
        {pair && <AddVariant {...{ scenario, pair }} />}
        {pair && rows.length > 0 && scenario.lab === REVIEWED_LAB && (
          <p>
            <button type="button" className="link" onClick={() => void reviewProposal(scenario, pair)}>
              Test the proposal in all failures
            </button>
          </p>
        )}
      </div>
    </div>
  )
}

/** The further variant starts as a copy of the first drawn one, and is then drawn beside that. */
function AddVariant({ scenario, pair }: { readonly scenario: Scenario; readonly pair: VariantPair }) {
  const count = scenario.variants.length
  if (count >= limits.variants)
    return (
      <p className="quiet">
        A scenario can have {limits.variants} variants. To remove one, click its name in the picture.
      </p>
    )
  const add = (button: HTMLElement): void => {
    const prepared = prepare({ variant: pair[0], isCopy: true })
    commit(prepared, prepared.scenario)
    button.closest('.compare')?.querySelector<HTMLElement>('.compare-entry input')?.focus()
  }
  return (
    <p>
      <button type="button" className="link" onClick={({ currentTarget }) => add(currentTarget)}>
        Add a {ordinalWord(count + 1)} variant
      </button>
    </p>
  )
}

async function reviewProposal(scenario: Scenario, pair: VariantPair): Promise<void> {
  keepScenario()
  const system = await pageTools().systemOfComparison(scenario, pair).catch(reportLoadError)
  if (system) await navigateToScenario(system)
}
