import { useEffect, useState } from 'react'
import { copyToClipboard } from './clipboard.ts'

const CONFIRMED_MS = 3000
const outcomes = { copied: 'Copied', refused: 'The browser did not allow copying' }

type Props = { readonly label: string; readonly text: () => string; readonly disabled?: boolean }

export function CopyButton({ label, text, disabled }: Props) {
  const [outcome, setOutcome] = useState<keyof typeof outcomes>()
  useEffect(() => {
    const timer = outcome && setTimeout(() => setOutcome(undefined), CONFIRMED_MS)
    return () => clearTimeout(timer)
  }, [outcome])
  return (
    <button
      type="button"
      className="link"
      aria-live="polite"
      disabled={disabled}
      onClick={() => void copyToClipboard(text()).then(setOutcome)}
    >
      {outcome ? outcomes[outcome] : label}
    </button>
  )
}
