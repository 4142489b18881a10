import { Icon } from '../controls/Icon.tsx'
import { useAppState } from '../state/state.ts'
import { redo, undo } from '../state/undo.ts'
import type { UndoActions } from './shortcuts.ts'

export function UndoButtons() {
  const canUndo = useAppState((state) => state.past.length > 0)
  const canRedo = useAppState((state) => state.future.length > 0)
  return <HistoryButtons undo={canUndo ? undo : undefined} redo={canRedo ? redo : undefined} />
}

export function HistoryButtons(actions: UndoActions) {
  return (
    <span className="history">
      <button
        type="button"
        className="icon"
        aria-label="Undo"
        title="Undo (Ctrl+Z)"
        disabled={!actions.undo}
        onClick={actions.undo}
      >
        <Icon name="undo" />
      </button>
      <button
        type="button"
        className="icon"
        aria-label="Redo"
        title="Redo (Ctrl+Shift+Z)"
        disabled={!actions.redo}
        onClick={actions.redo}
      >
        <Icon name="redo" />
      </button>
    </span>
  )
}
