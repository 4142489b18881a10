import type { ProposedChange } from '../../../../analysis/answer/proposal.ts'
import { withNonBreakingSpaces } from '../../../../app/controls/RichTextView.tsx'
import { edit } from '../../../../app/state/edits.ts'
import { goToElement } from '../../../../app/state/panels.ts'
import { groupBy } from '../../../../base/core/groupBy.ts'
import type { Review, VariantReview } from '../../types.ts'
import { KeyButtons } from '../KeyButton.tsx'
import { Sentences } from './Sentences.tsx'

type Props = { readonly review: Review; readonly variant: VariantReview }

/** What the proposal does not settle: requirements that still fail, open settings, and changes that were not tested. */
export function Remaining({ review, variant }: Props) {
  const { failures, changes } = variant
  // A failure that misses a requirement has its verdict, whatever the settings that the review lacks.
  const untested = [...failures, ...(changes?.failures ?? [])].filter(({ status }) => status === 'not tested')
  // The notice above the results asks about the others.
  const open = untested.flatMap((failure) => failure.open).filter((key) => !review.openSettings.keys.includes(key))
  const titleOfFailure = (id: string): string => failures.find(({ failure }) => failure.id === id)?.failure.title ?? id
  return (
    <div className="proposal-remaining">
      {changes && changes.unmet.length > 0 && (
        <div className="review-sentences">
          <h3>What still fails</h3>
          {[...groupBy(changes.unmet, ({ sentences }) => sentences.join(' '))].map(([text, same]) => (
            <p key={text}>
              <b>{[...new Set(same.map(({ failure }) => titleOfFailure(failure)))].join('; ')}.</b>{' '}
              {withNonBreakingSpaces(text)}{' '}
              {same[0].design && <DesignButton design={same[0].design} variant={review.variants.indexOf(variant)} />}
            </p>
          ))}
        </div>
      )}
      {open.length > 0 && (
        <Sentences
          title="Settings that are not known or not simulated"
          texts={['Some results depend on these settings. Select such a failure to see how.']}
        >
          <KeyButtons list="assume" names={open} />
        </Sentences>
      )}
      <Sentences title="Also recommended, but not tested" texts={changes?.recommended ?? []} />
    </div>
  )
}

/** Another design is another system, so this edits the system and not the proposal. */
function DesignButton({ design, variant }: { readonly design: ProposedChange; readonly variant: number }) {
  const apply = (): void => {
    edit((system) => design.apply(system, variant))
    goToElement('result')
  }
  return (
    <button type="button" className="link" onClick={apply}>
      Review this design
    </button>
  )
}
