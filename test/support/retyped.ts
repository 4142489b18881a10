// Writes a configuration file again with the same meaning. Each function returns undefined if it does not fit the file.

import { isMap, parseAllDocuments, stringify, visit } from 'yaml'
import { readProperties } from '../../src/analysis/configFiles/syntax/properties.ts'
import type { ConfigurationFile } from '../../src/tools/review/configured.ts'

/** `pick(n)` is a random integer below n. */
type Retype = (file: ConfigurationFile, pick: (n: number) => number) => ConfigurationFile | undefined

const isProperties = (name: string): boolean => name.endsWith('.properties')
const isYaml = (name: string): boolean => /\.ya?ml$/.test(name)
const renamed = (name: string, ending: string): string => name.replace(/(?<=\.)\w+$/, ending)

/** Each would change a result outside a comment. */
const COMMENTS = [
  'was type: ephemeral, producerByteRate: 5, acks=0',
  'not rabbit, see aws_msk_cluster and bitnami/kafka:2.8.1',
  'spring.cloud.stream.bindings.a-out-0.destination=a',
  'consumer.pause(all); new NewTopic("a", 1, 1); new KafkaConsumer<>(p)',
  'kafka.version=2.8.1 and ack-mode=time',
  "don't set delivery.timeout.ms=1 @Test",
]

function documentsOf({ name, text }: ConfigurationFile) {
  const documents = isYaml(name) && !text.includes('{{') ? parseAllDocuments(text, { merge: true }) : []
  return documents.length > 0 && documents.every(({ errors }) => errors.length === 0) ? documents : undefined
}

const comments: Retype = ({ name, text }, pick) => {
  if (/\.(sh|json)$/.test(name) || /\\\n|: >/.test(text)) return undefined
  const mark = /\.(java|go|js|cs|rs|kt)$/.test(name) ? '//' : '#'
  const comment = (): string => `${mark} ${COMMENTS[pick(COMMENTS.length)]}`
  const allowsTrailing = !/\.(properties|txt)$/.test(name) && !/: \||<<|\{\{/.test(text)
  const withComments = (line: string, indent: string): string =>
    `${indent}${comment()}\n`.repeat([0, 1, 12][pick(3)]) + line + (allowsTrailing && pick(2) ? ` ${comment()}` : '')
  return { name, text: text.replace(/^([ \t]*)[^#\s].*/gm, withComments) }
}

const spaces: Retype = (file, pick) => {
  const { name, text } = file
  if (text.includes('\\\n')) return undefined
  const gap = (): string => ['', ' ', '    ', '\t'][pick(4)]
  const indented = documentsOf(file)?.map((each) => each.toString({ indent: 4, lineWidth: 0 }))
  const spaced = isProperties(name)
    ? text.replace(/^([\w.%-]+)=/gm, (_, key) => `${gap()}${key}${gap()}=${gap()}`)
    : (indented?.join('').replace(/^( *[\w.-]+): /gm, '$1:    ') ?? text)
  return { name, text: spaced.replace(/\n/g, () => '\r\n'.repeat(1 + pick(3))) }
}

const order: Retype = (file, pick) => {
  const { name, text } = file
  const shuffled = <Item>(items: Item[]): Item[] => [...items].map(() => items.splice(pick(items.length), 1)[0])
  if (isProperties(name)) {
    const mixed = text.replace(/(^[\w%].*\n)+/gm, (run) => `${shuffled(run.trimEnd().split('\n')).join('\n')}\n`)
    return propertiesOf(file) && !text.includes('\\\n') ? { name, text: mixed } : undefined
  }
  // An alias must follow its anchor.
  const documents = /: \*\w/.test(text) ? undefined : documentsOf(file)
  for (const document of documents ?? [])
    visit(document, (_, node) => {
      if (isMap(node)) node.items = shuffled(node.items)
    })
  return documents && { name, text: documents.map((each) => each.toString({ lineWidth: 0 })).join('') }
}

/** Undefined if a key is repeated. */
function propertiesOf({ text }: ConfigurationFile): object | undefined {
  const { entries } = readProperties(text)
  const values = Object.fromEntries(entries.map(({ key, value }) => [key, value]))
  return Object.keys(values).length === entries.length ? values : undefined
}

function dataOf(file: ConfigurationFile): object | undefined {
  if (isProperties(file.name)) return /^#|\{[{%]/m.test(file.text) ? undefined : propertiesOf(file)
  const documents = documentsOf(file)
  return documents?.length === 1 ? documents[0].toJS() : undefined
}

const linesOf = (data: unknown, path: readonly string[] = []): string[] =>
  data && typeof data === 'object' && !Array.isArray(data)
    ? Object.entries(data).flatMap(([name, value]) => linesOf(value, [...path, name]))
    : [`${path.join('.')}=${data ?? ''}`]

const writtenAs =
  (ending: string, write: (data: object) => string | false): Retype =>
  (file) => {
    const data = dataOf(file)
    const text = data && write(data)
    // Kafka loads only properties, so that word in a name tells who reads the file. It stays in the name.
    const name = isProperties(file.name) ? `${file.name}.${ending}` : renamed(file.name, ending)
    return text ? { name, text } : undefined
  }

export const retypings: { readonly [kind: string]: Retype } = {
  comments,
  spaces,
  order,
  JSON: writtenAs('json', (data) => JSON.stringify(data, undefined, 2)),
  YAML: writtenAs('yaml', (data) => stringify(data, { lineWidth: 0 })),
  // Compose, Helm and Kubernetes have no properties.
  properties: writtenAs(
    'properties',
    (data) => ['spring', 'quarkus', 'micronaut'].some((name) => name in data) && linesOf(data).join('\n'),
  ),
}
