// The address of the page in the links that commands print.

import { addressAt, DEFAULT_PORT } from './server.ts'

export const DEFAULT_BASE = addressAt(DEFAULT_PORT)

export const baseOption = { value: 'URL', help: `the address of the page (default: ${DEFAULT_BASE})` } as const

export const urlOf = (fragment: string, base = DEFAULT_BASE): string => `${base.split('#')[0]}#${fragment}`
