import { cleanup, render } from '@testing-library/react'
import { afterEach, expect, test } from 'vitest'
import { readInput } from '../../../../src/analysis/configFiles/read.ts'
import { quickReport } from '../../../../src/tools/doctor/buildReport.ts'
import { ReadSentence } from '../../../../src/tools/doctor/screen/ReadSentence.tsx'
import { useDoctor } from '../../../../src/tools/doctor/screen/state.ts'

afterEach(() => {
  cleanup()
  useDoctor.setState(useDoctor.getInitialState(), true)
})

/** Returns the sentence as the user sees it, with a question mark after an assumed value. */
function sentenceFor(state: object): string {
  useDoctor.setState({ ...useDoctor.getInitialState(), ...state }, true)
  const sentence = render(<ReadSentence />)
    .container.querySelector('.doctor-read')
    .cloneNode(true)
  for (const control of sentence.querySelectorAll('[data-text]')) control.textContent = control.dataset.text
  return sentence.textContent
}

function fileState(text: string, options: object) {
  const input = readInput(text, options)
  return { input, report: quickReport(input, {}) }
}

const java = fileState('acks=all', { component: 'producer', library: 'java', kafka: '3.9' })
const librdkafka = fileState('acks=all', { component: 'producer', library: 'librdkafka' })
const noSettings = fileState('Something timed out', {})

test.each([
  ['an upgrade is named', { ...java, to: '4.0' }, 'a Java producer of Kafka 3.9, with an upgrade to 4.0.'],
  [
    'librdkafka has its own release, and no upgrade',
    { ...librdkafka, librdkafka: '2.3.0', to: '4.0' },
    'a producer of librdkafka 2.3.0.',
  ],
])('%s', (_, state, expected) => {
  expect(sentenceFor(state)).toBe(`Read as ${expected} More`)
})

function logState(changes: object, kafka?: string) {
  const match = {
    message: { client: 'java' },
    alternatives: [],
    role: 'producer',
    isWriterShown: true,
    isRoleShown: true,
  }
  return { diagnosis: { matches: [{ ...match, ...changes }], mainMatch: 0, kafka, unknown: { count: 0 } } }
}

const ambiguous = logState({ message: { client: 'kafka-python' }, alternatives: [{ client: 'aiokafka' }] }, '3.9.1')
const unknownLog = { ...noSettings, diagnosis: { matches: [], mainMatch: 0, unknown: { count: 1 } } }

test.each([
  ['a Java log names its release', logState({}, '3.9.1'), 'a Java producer of Kafka 3.9.1.'],
  ['the role admin is an admin client', logState({ role: 'admin' }), 'a Java admin client.'],
  ['a role that the log does not show is left out', logState({ isRoleShown: false }), 'a Java program.'],
  ['a writer that the log does not show is assumed', logState({ isWriterShown: false }), 'a Java? producer.'],
  ['a chosen writer is not assumed', { ...logState({ isWriterShown: false }), client: 'java' }, 'a Java producer.'],
  ['two clients that fit are both named, without a release', ambiguous, 'a kafka-python or aiokafka? producer.'],
  ['a log without a known message has no writer', unknownLog, 'an unknown program.'],
  [
    'a log without a known message has the chosen writer',
    { ...unknownLog, client: 'aiokafka' },
    'an aiokafka program.',
  ],
  [
    'the settings in a log get a second sentence',
    { ...java, ...logState({}) },
    'a Java producer. Its settings are read as a Java producer of Kafka 3.9. More',
  ],
])('%s', (_, state, expected) => {
  expect(sentenceFor(state)).toBe(`Read as a log of ${expected}`)
})
