// Containers that take variables from another file, which may or may not be given too.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { readInput } from '../../../src/analysis/configFiles/read.ts'
import { openOf } from '../../../src/base/scenario/edit/openSettings.ts'
import { withConfigurations } from '../../../src/tools/review/labs/failover/configurations.ts'
import { review } from '../../../src/tools/review/labs/failover/system.ts'
import { checkFiles } from '../../support/checkFiles.ts'
import '../../../src/labs/failover/lab.ts'
import '../../support/propertySeed.ts'

const MIN_ISR = 'min.insync.replicas'
const FORMS = [
  'env_file: a.env',
  'env_file: "./a.env"',
  'env_file: [b.env, a.env]',
  'env_file:\n      - a.env',
  'env_file:\n      - path: ./a.env\n        required: false',
  'env_file:\n      - a.env\n      - path: b.env',
  '<<: *common',
]
const compose = (form: string, own = 'KAFKA_NODE_ID: 1', image = 'apache/kafka:4.1.0'): string =>
  `x-common: &common\n  env_file: a.env\nservices:\n  bus:\n    image: ${image}\n    ${form}\n    environment:\n      ${own}\n`

function valuesOf(text: string, files: { [name: string]: string }) {
  const [{ defaults, entries, unresolved }] = readInput(text, {
    fileAt: (path) => files[path.replace('./', '')],
  }).sections
  return { given: Object.fromEntries([...defaults, ...entries].map(({ key, value }) => [key, value])), unresolved }
}

test('a value is that of the container, or else that of the given file, and is unknown without the file', () => {
  const lines = fc.constantFrom('%k=%v', 'export %k="%v"', "%k='%v' # safe", '# a\r\n%k = %v\r\n', '%k: %v')
  fc.assert(
    fc.property(fc.constantFrom(...FORMS), lines, fc.boolean(), (form, line, isOwn) => {
      const text = compose(form, isOwn ? 'KAFKA_MIN_INSYNC_REPLICAS: 3' : undefined)
      const file = line.replace('%k', 'KAFKA_MIN_INSYNC_REPLICAS').replace('%v', '2')
      const known = valuesOf(text, { 'a.env': file, 'b.env': 'TZ=UTC' })
      expect([known.given[MIN_ISR], known.unresolved]).toEqual([isOwn ? '3' : '2', []])
      expect(valuesOf(text, { 'b.env': 'TZ=UTC' }).unresolved?.includes(MIN_ISR)).toBe(!isOwn)
    }),
  )
})

const pod = (name: string): string =>
  `kind: ConfigMap\nmetadata:\n  name: bus\ndata:\n  KAFKA_MIN_INSYNC_REPLICAS: "2"\n---\nkind: Pod\nspec:\n  containers:\n    - image: apache/kafka:4.1.0\n      envFrom:\n        - configMapRef:\n            name: ${name}\n`

test.each([
  ['a ConfigMap of the file', pod('bus'), false],
  ['another ConfigMap', pod('other'), true],
  ['extends', compose('extends:\n      file: base.yml\n      service: bus'), true],
  ['docker run', 'docker run --env-file a.env -e KAFKA_NODE_ID=1 -e KAFKA_NUM_PARTITIONS=3 apache/kafka:4.1.0', true],
])('the relatives of env_file: %s', (_, text, isUnknown) => {
  expect(readInput(text).sections.some(({ unresolved }) => unresolved?.includes(MIN_ISR))).toBe(isUnknown)
})

test('the command reads the file only if it is given, and shows none of its secrets', async () => {
  const files = { 'compose.yml': compose(FORMS[0]) }
  const alone = await checkFiles(files)
  expect([alone.code, alone.stdout]).toEqual([0, expect.stringContaining('another file')])
  expect(alone.stdout).not.toContain(`${MIN_ISR}=1`)
  const text =
    'KAFKA_MIN_INSYNC_REPLICAS=2\nKAFKA_SSL_KEY_PASSWORD=hunter2\nKAFKA_CONTROLLER_QUORUM_VOTERS=1@a.example.com:9093'
  const { stdout } = await checkFiles({ ...files, 'a.env': text }, '--verbose')
  expect(stdout).not.toMatch(/another file|hunter2|example\.com/)
})

test('a given file without Kafka settings is no error', async () => {
  const { code, stdout } = await checkFiles({ 'a.env': 'TZ=UTC', 'compose.yml': compose(FORMS[0]) })
  expect([code, stdout.includes('another file')]).toEqual([0, false])
})

test('the file can make a value of a client valid, but not one that is wrong anyway', async () => {
  const codeOf = async (own: string) => (await checkFiles({ 'compose.yml': compose(FORMS[0], own, 'shop') })).code
  expect(await codeOf('SPRING_KAFKA_PRODUCER_PROPERTIES_DELIVERY_TIMEOUT_MS: 8000')).toBe(0)
  expect(await codeOf('SPRING_KAFKA_PRODUCER_ACKS: 7')).toBe(1)
})

test.each([
  ['a broker', compose(FORMS[0]), 'KAFKA_MIN_INSYNC_REPLICAS=2'],
  ['a client', compose(FORMS[0], 'SPRING_KAFKA_PRODUCER_ACKS: all', 'shop'), 'TZ=UTC'],
])('the review of %s is open until the file is given', (_, text, variables) => {
  const isOpen = (...others: string[]): boolean => {
    const files = [{ name: 'dev/compose.yml', text }, ...others.map((name) => ({ name, text: variables }))]
    return openOf(withConfigurations(review.usualSystem, files).system).some(({ reason }) => reason === 'unread')
  }
  expect([isOpen(), isOpen('a.env'), isOpen('dev/a.env')]).toEqual([true, true, false])
})
