import { addressOfDocument, type DocumentAddress } from '../../analysis/documents/address.ts'
import type { Claim, KafkaDocument, Verdict } from '../../analysis/documents/document.ts'
import { documents } from '../../analysis/documents/documents.ts'
import { judge } from '../../analysis/documents/judge.ts'
import type { ResultTone } from '../../analysis/results/result.ts'
import { assert } from '../../base/core/assert.ts'
import { capitalize } from '../../base/core/text/grammar.ts'
import { presetOf } from '../../base/scenario/findPreset.ts'
import { encode } from '../../base/scenario/link/link.ts'
import type { Preset } from '../../base/scenario/preset.ts'
import { withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { useRun } from '../learn/useRun.ts'
import { DocumentLinks } from './DocumentLinks.tsx'
import './documentEntry.css'

/** A KIP or a ticket, claim by claim. All labs must be loaded. */
export default function DocumentEntry({ address }: { readonly address: DocumentAddress }) {
  const entry = documents.find(({ number }) => addressOfDocument(number) === address)
  if (entry) return <Claims {...entry} />
  return (
    <>
      <p>This document has no entry. These have one:</p>
      <DocumentLinks />
    </>
  )
}

function presetNamed(id: string): Preset {
  const preset = presetOf(id)
  assert(preset !== undefined, `there is no preset ${id}`)
  return preset
}

/** A link opens a preset as it is written, without the values that the user has set elsewhere. */
const linkTo = ({ scenario }: Preset): string => `#${encode(scenario)}`

function Claims({ title, example, lesson, reading, claims }: KafkaDocument) {
  return (
    <>
      <p className="document-about">{title}. The claims are in our own words, and each verdict comes from a run.</p>
      <p className="document-actions">
        <a className="open-example" href={linkTo(presetNamed(example))}>
          Open the example
        </a>
        <a href={`#learn/${lesson}`}>Take the lesson</a>
      </p>
      <ol className="claims" aria-label="Claims">
        {claims.map((claim) => (
          <ClaimRow key={claim.text} claim={claim} />
        ))}
      </ol>
      {reading && (
        <p className="document-reading">
          <strong>How we read it:</strong> {withNonBreakingSpaces(reading)}
        </p>
      )}
    </>
  )
}

const tones: Record<Verdict, ResultTone> = { holds: 'good', 'holds only if': 'plain', 'does not hold': 'bad' }

function ClaimRow({ claim }: { readonly claim: Claim }) {
  const preset = presetNamed(claim.preset)
  const { run, error } = useRun(preset.scenario)
  const judgment = run && judge(claim, run)
  const isRunning = !run && error === undefined
  const withoutReason = run ? 'The run does not decide this claim.' : error && `The run failed: ${error}`
  return (
    <li aria-busy={isRunning}>
      <h3>{withNonBreakingSpaces(claim.text)}</h3>
      <p className={`claim-verdict tone-${judgment ? tones[judgment.verdict] : 'plain'}`}>
        {judgment ? capitalize(judgment.verdict) : isRunning ? 'Running…' : 'No verdict'}
      </p>
      <p className="claim-reason">{judgment ? withNonBreakingSpaces(judgment.reason) : withoutReason}</p>
      {claim.shipped && (
        <p className="claim-shipped">
          <strong>What shipped:</strong> {withNonBreakingSpaces(claim.shipped)}
        </p>
      )}
      <a href={linkTo(preset)}>Open “{preset.title}”</a>
    </li>
  )
}
