// Stores preferences and search results in localStorage, and half-typed values in sessionStorage. If the browser denies
// access, they last only until the page closes.

type Area = 'localStorage' | 'sessionStorage'

const prefix = 'timeout-lab.'

/** The stored text, or undefined if there is none or storage is unavailable. */
export function readStored(name: string, area: Area = 'localStorage'): string | undefined {
  try {
    return globalThis[area].getItem(prefix + name) ?? undefined
  } catch {
    return undefined
  }
}

/** Stores a text if storage is available. */
export function writeStored(name: string, text: string, area: Area = 'localStorage'): void {
  try {
    globalThis[area].setItem(prefix + name, text)
  } catch {
    // Private windows may deny access. The page works without storage.
  }
}
