// errors.jsonl has messages with invented names and numbers. Its causes are model-labelled. logs/ has the logs of real
// producers during the recorded failovers.

import { readFileSync } from 'node:fs'

const read = (name: string): string => readFileSync(new URL(name, import.meta.url), 'utf8')

export const errors = read('errors.jsonl')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line))

export const logOf = (number: number): string => read(`logs/producer-${number}.txt`)
