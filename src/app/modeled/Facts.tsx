import type { ModeledFact } from '../../analysis/results/modeled.ts'
import type { Lab } from '../../base/scenario/lab.ts'
import { DottedName } from '../controls/RichTextView.tsx'
import { describeEvidence } from './Evidence.tsx'

/** The element id of an entry in the "What is modeled" dialog. */
export const anchorId = (what: string): string => `modeled-${what.replaceAll(' ', '-')}`

/** Lists what each part of the simulation models, what it leaves out, and how it is verified. */
export function Facts({ facts }: { readonly facts: readonly ModeledFact[] }) {
  return (
    <dl>
      {facts.map(({ title, models, leavesOut, held }) => (
        <Fact key={title} what={title} models={models} leavesOut={leavesOut} held={describeEvidence(held)} />
      ))}
    </dl>
  )
}

type FactProps = {
  readonly what: string
  readonly code?: boolean
  readonly models: string
  readonly leavesOut?: string | undefined
  readonly held?: string
  readonly source?: string
}

export function Fact({ what, code = false, models, leavesOut, held, source }: FactProps) {
  return (
    <div className="fact">
      <dt id={anchorId(what)} tabIndex={-1}>
        {code ? (
          <code>
            <DottedName text={what} />
          </code>
        ) : (
          what
        )}
      </dt>
      <dd>
        {models}
        {leavesOut && (
          <span className="aside">
            <b>Not modeled:</b> {leavesOut}
          </span>
        )}
        {held && (
          <span className="aside">
            <b>Verified by:</b> {held}.
          </span>
        )}
        {source && <span className="aside source">{source}</span>}
      </dd>
    </div>
  )
}

/** Lists what each kind of fault of a lab does. */
export function FaultFacts({ lab: { host, faults } }: { readonly lab: Lab }) {
  return (
    <dl>
      {Object.values(faults).map(({ label, help, modeled = help, leavesOut, wording }) => (
        <Fact
          key={label}
          what={wording?.target ? `The ${label}` : `A ${host} ${label}`}
          models={modeled}
          leavesOut={leavesOut}
        />
      ))}
    </dl>
  )
}
