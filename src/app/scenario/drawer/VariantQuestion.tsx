import { asHeading, variantNamesOf } from '../../../analysis/results/headline/variantNames.ts'
import { focusOnMount } from '../../share/focusOnMount.ts'
import { useAppState } from '../../state/state.ts'

type Props = { readonly text: string; onChoose(variants: number[]): void; onCancel(): void }

/** Asks which variants get the settings of a pasted text. */
export function VariantQuestion({ text, onChoose, onCancel }: Props) {
  const names = useAppState(({ draft }) => variantNamesOf(draft.scenario))
  const isOneLine = !text.trim().includes('\n')
  const choose = (button: HTMLElement, variants: number[]): void => {
    // The question disappears with its buttons, so the focus returns to the search.
    button.closest('.settings-form')?.querySelector<HTMLElement>('[type=search]')?.focus()
    onChoose(variants)
  }
  return (
    <fieldset className="variant-question">
      <legend>{isOneLine ? `Which variants get ${text.trim()}?` : 'Which variants get the pasted settings?'}</legend>
      {names.map((name, variant) => (
        <button
          key={name}
          type="button"
          ref={variant === 0 ? focusOnMount : undefined}
          onClick={({ currentTarget }) => choose(currentTarget, [variant])}
        >
          {asHeading(name)}
        </button>
      ))}
      <button type="button" onClick={({ currentTarget }) => choose(currentTarget, [...names.keys()])}>
        {names.length === 2 ? 'Both' : 'All of them'}
      </button>
      <button type="button" className="link" onClick={onCancel}>
        Cancel
      </button>
    </fieldset>
  )
}
