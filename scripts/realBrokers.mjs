// Generates src/labs/replication/realBrokers/recorded.ts: the schedules that were run on real brokers, and their
// results.
//   node scripts/realBrokers.mjs

import { readFileSync, writeFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'

const recordings = gunzipSync(readFileSync(new URL('../test/golden/replication.real.jsonl.gz', import.meta.url)))
  .toString()
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line))

/** Recordings without a schedule cannot be compared with the model. */
const played = recordings.filter(({ input, agrees }) => input?.steps && agrees)

const quoted = (text) => (text.includes("'") ? `"${text}"` : `'${text}'`)

/** The model has no `wait` step. */
const scheduleOf = ({ steps }) => steps.filter((step) => !step.startsWith('wait')).join('; ')

/** Removes the reference to the specification, which users cannot open. */
const notesOf = ({ note }) => note?.replace(/ \(replication\.md [^)]*\)/, '')

const notes = [...new Set(played.flatMap((recording) => notesOf(recording) ?? []))]

/** The state fields that differ from the model at an event, each as [model, real]. */
const partedIn = ([, , , parted]) => parted ?? {}

/**
 * The eligible replicas where they first differ from the model, and the final leader if it differs from the model's.
 */
function ledBy({ events = [] }) {
  const eligible = events.map(partedIn).find(({ elr }) => elr)?.elr[1]
  const leads = partedIn(events.at(-1) ?? []).leader?.[1]
  return [...(eligible ? [`eligible: ${quoted(eligible)}`] : []), ...(leads ? [`leads: ${quoted(leads)}`] : [])]
}

function entry(recording) {
  const { id, variant, input, end, agrees } = recording
  const [, release, name] = id.split('/')
  const { acks, minIsr, unclean, lagMaxMessages } = input.knobs
  const differs = Object.keys(agrees).filter((what) => !agrees[what])
  const lines = [
    `name: ${quoted(name)}`,
    `release: ${quoted(release)}`,
    `variant: ${quoted(variant)}`,
    `config: [${acks}, ${minIsr}, ${unclean}, ${lagMaxMessages ?? 'undefined'}]`,
    `order: ${quoted(input.order)}`,
    `schedule: ${quoted(scheduleOf(input))}`,
    `loss: ${end.loss}`,
    `blocked: ${end.blocked}`,
  ]
  if (differs.length > 0)
    lines.push(
      `differs: [${differs.map(quoted).join(', ')}]`,
      `note: ${notes.indexOf(notesOf(recording))}`,
      ...ledBy(recording),
    )
  return `  { ${lines.join(', ')} },\n`
}

/** Matches the formatter's output: one line if it fits. */
const sentence = (text) => `  ${quoted(text)},\n`

writeFileSync(
  new URL('../src/labs/replication/realBrokers/recorded.ts', import.meta.url),
  `// Written by scripts/realBrokers.mjs from the recorded real brokers. Do not edit.

import type { RealRun } from './realRun.ts'

/** Known differences between the step model and real brokers. */
export const realNotes: readonly string[] = [
${notes.map(sentence).join('')}]

/** Schedules that were run on real brokers. */
// biome-ignore format: a run is one line.
export const realRuns: readonly RealRun[] = [
${played.map(entry).join('')}]
`,
)
console.log(`${played.length} runs of real brokers, ${notes.length} notes`)
