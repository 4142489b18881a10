// The address of a document's entry is its number in lower case: `#kip-1236`. This file loads no document.

export type DocumentAddress = `${'kip' | 'kafka'}-${number}`

export const isDocumentAddress = (text: string | undefined): text is DocumentAddress =>
  /^(kip|kafka)-\d+$/.test(text ?? '')

export const addressOfDocument = (number: string): DocumentAddress => number.toLowerCase() as DocumentAddress

/** Takes a number or an address. */
export const entryTitleOf = (number: string): string => `${number.toUpperCase()}, claim by claim`
