import { Icon } from '../controls/Icon.tsx'
import { Lazy } from '../controls/Lazy.tsx'
import { setSectionOpen, usePanels } from '../state/panels.ts'
import { useAppState } from '../state/state.ts'
import { useShowsOnlySides, useShowsSafeRange } from '../state/sweepTab.ts'
import './sections.css'

/** The sections below the timeline. The contents of each are loaded when it is opened. */
export function Sections() {
  const lab = useAppState((state) => state.draft.scenario.lab)
  const hasRun = useAppState((state) => state.run?.scenario.lab === lab)
  const own = useAppState((state) => state.draft.page.sections)
  const showsSafeRange = useShowsSafeRange()
  const opened = usePanels((state) => state.sections)
  const showsOnlySides = useShowsOnlySides()
  if (showsSafeRange || own.length === 0) return null
  // A healthy system has nothing to explain. The search can still open a section.
  if (showsOnlySides && opened.length === 0) return null
  return (
    <div className="sections">
      {own.map(({ id, title, Contents }) => {
        const open = opened.includes(id)
        return (
          <section key={id} id={id} aria-label={title}>
            <h2>
              <button type="button" aria-expanded={open} onClick={() => setSectionOpen(id, !open)}>
                <Icon name="down" />
                {title}
              </button>
            </h2>
            {open && (
              <div className="section-body">
                <Lazy fallback={<Loading />}>{hasRun ? <Contents /> : <Loading />}</Lazy>
              </div>
            )}
          </section>
        )
      })}
    </div>
  )
}

const Loading = () => <p className="quiet section-loading">Loading…</p>
