import { limits } from '../../scenario/scenario.ts'
import { Icon } from '../controls/Icon.tsx'
import { addNextVariant } from '../scenario/Variants.tsx'
import { useAppState } from '../state/state.ts'
import { toggleTheme } from '../state/theme.ts'
import { LabTabs } from './LabTabs.tsx'
import { PresetPicker } from './PresetPicker.tsx'
import Share from './Share.tsx'
import { useScreenSize } from './screenSize.ts'
import { UndoButtons } from './UndoButtons.tsx'

/** The page header: title, lab tabs, preset picker and actions. */
export function Header({ onHelp }: { readonly onHelp: () => void }) {
  const full = useAppState((state) => state.draft.scenario.variants.length >= limits.variants)
  const theme = useAppState((state) => state.theme)
  const narrow = useScreenSize() === 'narrow'
  const other = theme === 'dark' ? 'light' : 'dark'
  return (
    <header className="header">
      <h1>
        Timeout Lab <span className="for">for Apache Kafka</span>
      </h1>
      <LabTabs />
      <PresetPicker />
      {narrow && <UndoButtons />}
      <div className="actions">
        {!narrow && <UndoButtons />}
        <button type="button" className="add" aria-label="Add a variant" disabled={full} onClick={addNextVariant}>
          <Icon name="add" />
          <span>
            <span className="verb">Add </span>variant
          </span>
        </button>
        <Share />
        <button
          type="button"
          className="icon"
          aria-label={`Switch to the ${other} theme`}
          title={`Switch to the ${other} theme`}
          onClick={toggleTheme}
        >
          <Icon name="theme" />
        </button>
        <button type="button" className="icon" aria-label="Help and keys" title="Help and keys ( ? )" onClick={onHelp}>
          <Icon name="help" />
        </button>
      </div>
    </header>
  )
}
