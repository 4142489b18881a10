// The source of every recorded setting, with the order in which each release parses them.

import { golden, orders } from './recordings.mjs'

const { releases, present, components } = golden

const literal = (value) =>
  JSON.stringify(value)
    .replace(/"(\w+)":/g, '$1: ')
    .replaceAll('"', "'")
    .replaceAll(',', ', ')

function range({ from, to, type, default: fallback, required, min, max, in: all, anyCase, rule, deprecated }) {
  const words = all?.length ? all.map((word) => (anyCase ? word.toLowerCase() : word)) : undefined
  return { from, to, type, default: fallback?.toString(), required, min, max, words, anyCase, rule, deprecated }
}

function component([name, settings]) {
  const keys = Object.keys(settings)
  const positions = ({ from, order }) => [from, order.map((key) => keys.indexOf(key))]
  return [
    `  '${name}': {`,
    `    present: ${literal(present[name])},`,
    '    settings: {',
    ...keys.map((key) => `      '${key}': ${literal(settings[key].map(range))},`),
    '    },',
    '    orders: [',
    ...(orders[name] ?? []).map((each) => `      ${literal(positions(each))},`),
    '    ],',
    '  },',
  ].join('\n')
}

export const allSettings = `// Every recorded setting of every release, from Kafka's own ConfigDefs. Made by scripts/settings.mjs. Do not edit.

import type { ConfigComponent, Definition } from './types.ts'

type Recorded = {
  /** The first and the last release that declare settings. */
  readonly present: readonly [string, string]
  readonly settings: { readonly [key: string]: readonly (Definition & { from: string; to: string })[] }
  /** The order in which ConfigDef.parse reads the settings since a release, as positions in \`settings\`. */
  readonly orders: readonly (readonly [since: string, positions: readonly number[]])[]
}

// biome-ignore format: generated.
export const recordedReleases: readonly string[] = ${literal(releases)}

// biome-ignore format: a setting is one line.
export const recorded: { readonly [component in ConfigComponent]: Recorded } = {
${Object.entries(components).map(component).join('\n')}
}
`
