// Writes to the browser's history. A browser refuses changes that come too often: Chromium ignores them, and Safari and
// Firefox throw. The page has to go on in both cases, and must not step back from an entry that it did not get.

import { isEqual } from '../../base/core/isEqual.ts'

/** Adds an entry or replaces the current one, and returns whether the browser has accepted that. */
export function changeHistory(method: 'pushState' | 'replaceState', state: unknown, url = location.href): boolean {
  const { href } = new URL(url, location.href)
  try {
    history[method](state, '', href)
  } catch {
    return false
  }
  return location.href === href && isEqual(history.state, state)
}
