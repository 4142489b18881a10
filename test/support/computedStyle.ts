// Testing Library asks for the style of each element that a query passes, and jsdom answers by matching its whole default
// style sheet. The tests load no other sheet, so what they ask for depends on the tag and a few attributes.

const ATTRIBUTES = ['hidden', 'open', 'popover', 'type']
const VISIBILITY = /display|visibility|pointer-events/

const hasOwnVisibility = (element: Element | null): boolean =>
  element !== null && (VISIBILITY.test(element.getAttribute('style') ?? '') || hasOwnVisibility(element.parentElement))

/** Makes `getComputedStyle` share one result between elements of the same kind. */
export function cacheComputedStyles(): void {
  const compute = window.getComputedStyle
  if ('isCached' in compute) return
  const known = new Map<string, CSSStyleDeclaration>()
  const cached = (element: Element) => {
    if (element.hasAttribute('style') || hasOwnVisibility(element)) return compute(element)
    const key = JSON.stringify([element.tagName, ...ATTRIBUTES.map((name) => element.getAttribute(name))])
    if (!known.has(key)) known.set(key, compute(element.cloneNode(false)))
    return known.get(key)
  }
  window.getComputedStyle = Object.assign(cached, { isCached: true })
}
