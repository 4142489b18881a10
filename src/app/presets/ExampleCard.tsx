import type { CSSProperties, ReactNode } from 'react'
import { assert } from '../../base/core/assert.ts'
import { presetOf } from '../../base/scenario/findPreset.ts'
import { linkOfPreset } from '../../base/scenario/link/link.ts'
import { Icon } from '../controls/Icon.tsx'
import { PageLink } from '../controls/PageLink.tsx'
import { withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { openExample } from '../state/switchLab.ts'
import type { CardResult } from './card.ts'
import cards from './cards.json' with { type: 'json' }

type Props = {
  readonly id: string
  readonly label?: string
  readonly children?: ReactNode
}

const results: { readonly [id: string]: CardResult | undefined } = cards

/** A link to a preset, with the results of its compared variants. A system to break has no results yet. */
export function ExampleCard({ id, label, children }: Props) {
  const preset = presetOf(id)
  assert(preset !== undefined, `there is no preset ${id}`)
  const result = results[id]
  return (
    <li className="example-card">
      {label && <small>{label}</small>}
      <PageLink
        className="example-title"
        title={preset.question}
        address={linkOfPreset(preset)}
        onOpen={() => void openExample(preset)}
      >
        {preset.system ?? preset.title}
      </PageLink>
      {result ? (
        <Bars {...result} />
      ) : (
        <p className="example-start">
          <Icon name="play" /> Start
        </p>
      )}
      {children}
    </li>
  )
}

/** The bars of a card have one scale. Each lies in a track, which is as long as in any other card. */
function Bars({ measure, bars }: CardResult) {
  return (
    <div className="example-bars">
      <small>{measure}</small>
      {bars.map(({ name, value, share, tone }) => (
        <p key={name} className={`example-bar bar-${tone}`}>
          <small>{name}</small>{' '}
          <span>
            <i style={{ '--share': share } as CSSProperties} /> <b>{withNonBreakingSpaces(value)}</b>
          </span>
        </p>
      ))}
    </div>
  )
}
