// What a deployment says about the zones of its brokers.

import { lineNumberAt } from '../pair.ts'
import type { FileFact, Section } from '../types.ts'

const SUBNETS = /^[ \t]*client_subnets[ \t]*=[ \t]*\[((?:[^[\]]|\[[\w"-]{1,40}\]){1,2000})\]/gm
/** One subnet: an ID or a reference. A loop or a splat can stand for any number. */
const SUBNET = /^[\w.[\]"${}-]+$/

function subnetsIn(text: string): FileFact[] {
  return [...text.matchAll(SUBNETS)].slice(0, 2).flatMap(({ 1: list, index }): FileFact[] => {
    const items = list
      .replace(/(#|\/\/).*/g, '')
      .split(',')
      .flatMap((item) => item.trim() || [])
    const isCounted = items.length > 1 && items.every((item) => SUBNET.test(item))
    return isCounted ? [{ kind: 'subnets', count: items.length, line: lineNumberAt(text, index) }] : []
  })
}

export function factsOfZones(text: string, sections: readonly Section[]): FileFact[] {
  const services = text.search(/^services:/m)
  const isCompose =
    services >= 0 && sections.some(({ component, format }) => component === 'broker' && format === 'environment')
  return isCompose ? [{ kind: 'single host', line: lineNumberAt(text, services) }] : subnetsIn(text)
}
