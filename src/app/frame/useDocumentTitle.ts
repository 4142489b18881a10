import { useEffect } from 'react'

/** Names the browser's tab, and so its history entries and bookmarks, while the component is shown. */
export function useDocumentTitle(title: string): void {
  useEffect(() => {
    const before = document.title
    document.title = `${title} · Timeout Lab`
    return () => {
      document.title = before
    }
  }, [title])
}
