import { choiceWithKey } from '../../analysis/choose/choices.ts'
import { openChoice } from './openChoice.ts'
import { useShownChoice } from './useShownChoice.ts'

/**
 * Leads to the timeout that does the same job in another kind of system. It answers the same question, so the two numbers
 * stay. The user's own scenario already says which kind it is.
 */
export function SeeAlso() {
  const shown = useShownChoice()
  const seeAlso = shown?.isListed ? shown.choice.seeAlso : undefined
  const other = seeAlso && choiceWithKey(seeAlso.key)
  if (!shown || !other) return null
  const { client, sides } = shown
  return (
    <p className="see-also">
      {seeAlso.when}{' '}
      <button type="button" className="link" onClick={() => void openChoice(other, { client, numbers: sides })}>
        Choose that timeout instead
      </button>
    </p>
  )
}
