// Writes XML elements.

/** An attribute is left out if its value is undefined. */
export type Attributes = Readonly<Record<string, string | number | undefined>>

/** Control characters, lone surrogates and noncharacters. Most of them make an XML file invalid. */
const UNWRITABLE = /[\p{Cc}\p{Cs}\ufffe\uffff]/gu
const ENTITIES: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' }

/** Makes any text safe as content or as the value of an attribute. */
export const escapeXml = (text: string): string =>
  text.replace(UNWRITABLE, ' ').replace(/[&<>"]/g, (char) => ENTITIES[char])

/** Rounds to 2 decimals, which is finer than a printer's dots. */
export const rounded = (pixels: number): number => Math.round(pixels * 100) / 100

/** An element. The attributes are escaped here, and `content` must already be XML. */
export function element(name: string, attributes: Attributes, content = ''): string {
  const written = Object.entries(attributes).map(([key, value]) =>
    value === undefined ? '' : ` ${key}="${typeof value === 'number' ? rounded(value) : escapeXml(value)}"`,
  )
  return `<${name}${written.join('')}${content ? `>${content}</${name}>` : '/>'}`
}
