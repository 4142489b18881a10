// Stores the theme, the letter shortcut preference and promise search results in localStorage. If the browser denies
// access, they last only until the page closes.

const prefix = 'timeout-lab.'

/** The stored text, or undefined if there is none or storage is unavailable. */
export function readStored(name: string): string | undefined {
  try {
    return localStorage.getItem(prefix + name) ?? undefined
  } catch {
    return undefined
  }
}

/** Stores a text if storage is available. */
export function writeStored(name: string, text: string): void {
  try {
    localStorage.setItem(prefix + name, text)
  } catch {
    // Private windows may deny access. The page works without storage.
  }
}
