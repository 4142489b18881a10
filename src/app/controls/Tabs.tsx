import type { KeyboardEvent } from 'react'

type Props<Tab extends string> = {
  readonly label: string
  readonly titles: { readonly [tab in Tab]: string }
  readonly tabs: readonly Tab[]
  readonly current: Tab
  /** The id of the tab panel. The id of a tab is `tab-` and its name. */
  readonly panel: string
  onChange(tab: Tab): void
}

/** A tab list. The arrow keys change the tab. */
export function Tabs<Tab extends string>({ label, titles, tabs, current, panel, onChange }: Props<Tab>) {
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'ArrowRight' && event.key !== 'ArrowLeft') return
    event.preventDefault()
    const step = event.key === 'ArrowRight' ? 1 : -1
    const tab = tabs[(tabs.indexOf(current) + step + tabs.length) % tabs.length]
    onChange(tab)
    document.getElementById(`tab-${tab}`)?.focus()
  }
  return (
    <div className="tabs" role="tablist" aria-label={label} onKeyDown={onKeyDown}>
      {tabs.map((tab) => (
        <button
          key={tab}
          type="button"
          role="tab"
          id={`tab-${tab}`}
          aria-selected={tab === current}
          aria-controls={panel}
          tabIndex={tab === current ? 0 : -1}
          onClick={() => onChange(tab)}
        >
          {titles[tab]}
        </button>
      ))}
    </div>
  )
}
