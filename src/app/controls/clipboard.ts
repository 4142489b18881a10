/** A browser refuses on a page without HTTPS, or if the user has forbidden it. */
export async function copyToClipboard(text: string): Promise<'copied' | 'refused'> {
  try {
    await navigator.clipboard.writeText(text)
    return 'copied'
  } catch {
    return 'refused'
  }
}
