import type { Section } from '../../../../analysis/configFiles/types.ts'
import { CopyButton } from '../../../../app/controls/CopyButton.tsx'
import type { Fix } from '../../check.ts'
import { writePastedLines } from '../../rewrite/pastedLines.ts'
import { useDoctor } from '../state.ts'

export const verifications: Record<Fix['verifiedBy'], string> = {
  run: 'A simulation confirms that the fix works.',
  verdict: 'The fix passes Kafka’s validation rules, but was not simulated.',
}

export function Diff({ text }: { readonly text: string }) {
  return (
    <pre>
      {text
        .trimEnd()
        .split('\n')
        .map((line, index) => (
          <span key={index} data-sign={line[0]}>{`${line}\n`}</span>
        ))}
    </pre>
  )
}

type FixProps = {
  readonly fix: Fix
  readonly diff: string
  readonly section: Section | undefined
  /** Its caveat, or what it does if no picture shows that. */
  readonly says: string
}

/** A fix as a diff, whose new lines can be copied into the file. */
export function FixBox({ fix, diff, section, says }: FixProps) {
  const text = useDoctor((state) => state.text)
  const hasNewLines = /^\+/m.test(diff)
  const alsoRemoves = fix.changes.some(({ value }) => value === undefined)
  return (
    <div className="finding-fix">
      <Diff text={diff} />
      {says && <p>{says}</p>}
      {section && hasNewLines && (
        <CopyButton
          label={alsoRemoves ? 'Copy the new lines' : 'Copy the fix'}
          text={() => writePastedLines(text, section, fix.changes)}
        />
      )}
    </div>
  )
}
