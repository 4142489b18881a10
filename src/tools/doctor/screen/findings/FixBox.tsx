import { CopyButton } from '../../../../app/controls/CopyButton.tsx'
import type { Fix } from '../../check.ts'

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

/** A fix as a diff, whose new lines can be copied into the file. `says` is its caveat, or what it does if no picture shows that. */
export function FixBox({ diff, says }: { readonly diff: string; readonly says: string }) {
  const newLines = diff.split('\n').flatMap((line) => (line.startsWith('+') ? line.slice(1) : []))
  return (
    <div className="finding-fix">
      <Diff text={diff} />
      {says && <p>{says}</p>}
      {newLines.length > 0 && <CopyButton label="Copy the fix" text={() => newLines.join('\n')} />}
    </div>
  )
}
