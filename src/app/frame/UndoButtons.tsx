import { Icon } from '../controls/Icon.tsx'
import { useAppState } from '../state/state.ts'
import { redo, undo } from '../state/undo.ts'

export function UndoButtons() {
  const canUndo = useAppState((state) => state.past.length > 0)
  const canRedo = useAppState((state) => state.future.length > 0)
  return (
    <span className="history">
      <button type="button" className="icon" aria-label="Undo" title="Undo (Ctrl+Z)" disabled={!canUndo} onClick={undo}>
        <Icon name="undo" />
      </button>
      <button
        type="button"
        className="icon"
        aria-label="Redo"
        title="Redo (Ctrl+Shift+Z)"
        disabled={!canRedo}
        onClick={redo}
      >
        <Icon name="redo" />
      </button>
    </span>
  )
}
