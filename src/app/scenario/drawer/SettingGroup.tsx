import { type ReactNode, useLayoutEffect, useRef } from 'react'
import { Icon } from '../../controls/Icon.tsx'
import './settingGroup.css'

type Props = { readonly title: string; readonly summary: string; readonly children: ReactNode }

/** A group of the drawer. It is closed at first, unless it has an invalid field. */
export function SettingGroup({ title, summary, children }: Props) {
  const root = useRef<HTMLDetailsElement>(null)
  useLayoutEffect(() => {
    if (root.current?.querySelector('[aria-invalid="true"], .complaint')) root.current.open = true
  }, [])
  return (
    <details className="setting-group" ref={root}>
      <summary>
        <Icon name="down" />
        {title} <small>{summary}</small>
      </summary>
      {children}
    </details>
  )
}
