import { appState, type Run, useAppState } from '../state/state.ts'
import { cursorTime } from '../state/view/view.ts'
import { headFiguresOf } from '../timeline/headContent.ts'
import { VariantHead } from '../timeline/VariantHead.tsx'

type Props = { readonly run: Run; readonly variant: number; readonly isEditable: boolean }

/** The head of a variant, with the figures that its run has reached at the cursor. It renders only when one changes. */
export function CountingHead(props: Props) {
  const { run, variant } = props
  useAppState((state) => JSON.stringify(headFiguresOf(run, variant, { at: cursorTime(state) })))
  return <VariantHead {...props} at={cursorTime(appState())} />
}
