// biome-ignore-all lint/suspicious/noTemplateCurlyInString: configuration files have such placeholders
import { describe, expect, test } from 'vitest'
import { readInput } from '../../../src/analysis/configFiles/read.ts'
import { readText, summaryOf } from './pairs.ts'

const table = (syntax: string, cases: readonly (readonly [string, string, string])[]) =>
  describe(syntax, () => {
    test.each(cases)('%s', (_, text, expected) => {
      expect(summaryOf(text)).toBe(expected)
      expect(readText(text).syntax).toMatchObject({ value: syntax, basis: 'file' })
    })
  })

table('hocon', [
  [
    'only kafka-clients is passed on',
    'pekko.kafka.producer {\n  retries = 1\n  kafka-clients {\n    acks = "1" // one\n    linger { ms: 5 } # five\n  }\n}',
    'producer: acks=1 linger.ms=5',
  ],
  [
    'a path in one line',
    'akka.kafka.consumer.kafka-clients.auto.offset.reset = "earliest"',
    'consumer: auto.offset.reset=earliest',
  ],
  [
    'the blocks of an application',
    'http { retries = 3 }\nkafka {\n  topic = "t"\n  producer = {\n    "linger.ms" = 5, acks = all\n  }\n}',
    'producer: linger.ms=5 acks=all',
  ],
  [
    'an optional variable keeps the literal',
    'kafka {\n  linger.ms = 5\n  linger.ms = ${?L}\n  acks = ${?A}\n  retries = 1\n  retries = ${r}\n}',
    'linger.ms=5 acks=? retries=?',
  ],
  [
    'a block extends another',
    'base {\n  kafka-clients.request.timeout.ms = 1\n}\nproducer: ${base} {\n  kafka-clients.delivery.timeout.ms = 9\n}',
    'request.timeout.ms=1; producer: request.timeout.ms=1 delivery.timeout.ms=9',
  ],
  [
    'common settings apply to a client',
    'kafka {\n  request.timeout.ms = 1\n  producer {\n    delivery.timeout.ms = 9\n  }\n}',
    'producer: request.timeout.ms=1 delivery.timeout.ms=9',
  ],
  ['an application may read a unit', 'kafka {\n  linger.ms = 5 seconds\n}', 'linger.ms=?'],
  [
    'a list and an include',
    'include required("a.conf")\nkafka {\n  bootstrap.servers = ["a:1", "b:1"]\n}',
    'bootstrap.servers=a:1,b:1',
  ],
  [
    'a colon as the separator',
    'kafka: {\n  consumer: {\n    max.poll.records: 5\n  }\n}',
    'consumer: max.poll.records=5',
  ],
  ['a brace is missing', 'kafka {\n  acks = 1\n', 'acks=1; note 1!'],
  ['a quote is missing', 'kafka {\n  acks = 1\n  client.id = "a\n}', 'acks=1 client.id=?; note 3!'],
])

table('terraform', [
  [
    'a heredoc of MSK',
    'resource "aws_msk_configuration" "a" {\n  server_properties = <<-P \n    min.insync.replicas = ${var.n}\n    %{ if x }\n    num.partitions = 2\n    %{ endif }\n  P\n}',
    'broker: min.insync.replicas=? num.partitions=2',
  ],
  [
    'a heredoc in a local value',
    'locals {\n  p = <<P\nauto.create.topics.enable=true\nP\n  policy = <<J\n{"a": 1}\nJ\n}',
    'auto.create.topics.enable=true',
  ],
  [
    'the map of a module',
    'module "msk" {\n  /* a { */\n  configuration_server_properties = {\n    "min.insync.replicas" = 2\n  }\n  tags = { "a.b" = "c" }\n}',
    'broker: min.insync.replicas=2',
  ],
  [
    'topics',
    'resource "kafka_topic" "a" {\n  name = "a"\n  replication_factor = 2\n  config = {\n    "min.insync.replicas" = "2"\n  }\n}\nresource "kafka_topic" "b" {\n  replication_factor = var.n\n  config = merge(local.c, { "retention.ms" = "${a["b"]}" })\n}',
    'topic: replication.factor=2 min.insync.replicas=2; topic: replication.factor=? retention.ms=?',
  ],
  [
    'arguments with underscores',
    'resource "aiven_kafka_topic" "a" {\n  replication = 3\n  config {\n    min_insync_replicas = 2\n  }\n}',
    'topic: replication.factor=3 min.insync.replicas=2',
  ],
  ['a loop', 'locals {\n  a = { for k, v in var.b :\n    k => v if (v == 1)\n  }\n}', ''],
  ['a heredoc without an end', 'locals {\n  p = <<P\nlinger.ms=1\n}', 'linger.ms=1; note 1!'],
])

table('environment', [
  [
    'the value is the rest of the line',
    'KAFKA_PROCESS_ROLES=broker, controller\nKAFKA_A=30000 ms\nKAFKA_B=30 000 # c\nPORT=1',
    'KAFKA_PROCESS_ROLES=broker, controller KAFKA_A=30000 ms KAFKA_B=30 000',
  ],
  [
    'shell syntax ends a value',
    'KAFKA_A=1 KAFKA_B=2\nKAFKA_C=3 ./start.sh\nexport KAFKA_D=4; run\nKAFKA_E="5 # 6"',
    'KAFKA_A=1 KAFKA_B=2 KAFKA_C=3 KAFKA_D=4 KAFKA_E=5 # 6',
  ],
  [
    'each container is a scope',
    'docker run -e "KAFKA_A=a, b" \\\n  --env KAFKA_B=$(id -u) x\ndocker run -e KAFKA_A=2 x',
    'KAFKA_A=a, b KAFKA_B=$(id -u); KAFKA_A=2',
  ],
  [
    'a Dockerfile',
    'FROM a\nARG KAFKA_V=1\nENV KAFKA_A 1\nENV KAFKA_B=2 \\\n    KAFKA_C=3\nRUN echo C:\\users',
    'KAFKA_A=1 KAFKA_B=2 KAFKA_C=3',
  ],
  [
    'the files that a script writes',
    '#!/bin/sh\ncat > producer.properties <<EOF\nacks=1\nEOF\necho "linger.ms=5" >> producer.properties\necho "acks=0 is fast"',
    'producer: acks=1 linger.ms=5',
  ],
  [
    'the options of a tool',
    '#!/bin/sh\nkafka-server-start.sh a \\\n  --override "node.id=1" --override num.partitions=2',
    'broker: node.id=1 num.partitions=2',
  ],
  [
    'sed is not read',
    "#!/bin/sh\nexport KAFKA_A=1\nsed -i 's/^min.insync.replicas=.*/min.insync.replicas=3/' a",
    'KAFKA_A=1; note 3!',
  ],
])

table('properties', [
  ['quotes stay in a value', 'group.id=g\nauto.offset.reset="earliest"', 'group.id=g auto.offset.reset="earliest"'],
  [
    'placeholders are passed on',
    '{% if a %}\nbroker.id={id}\nnum.partitions={{ n }}\n{% endif %}\nlinger.ms=<%= x %>',
    'broker.id={id} num.partitions={{ n }} linger.ms=<%= x %>',
  ],
  ['a value may be JSON', 'acks=1\na.b={"linger.ms": 5,\\\n "c": 1}', 'acks=1 a.b={"linger.ms": 5,"c": 1}'],
  [
    'a value may be JAAS',
    'acks=1\nsasl.jaas.config=a.B required \\\n  username="retries";',
    'acks=1 sasl.jaas.config=a.B required username="retries";',
  ],
  ['a comment may be code', '# p.put("acks", "0");\nacks=1', 'acks=1'],
])

describe('the parts of YAML and JSON that are not read', () => {
  const spring = 'spring:\n  kafka:\n    producer:\n      acks: all\n      client-id: "orders\n      properties:\n'
  const helm = (action: string) =>
    `spec:\n  labels:\n    {{- include "labels" . | nindent 4 }}\n  env:\n    - name: KAFKA_NODE_ID\n      value: "1"\n    ${action}\n`
  test.each([
    ['a quote is missing', `${spring}        delivery.timeout.ms: 1000\n`, ['5!']],
    ['a later quote closes it', `${spring}        delivery.timeout.ms: "1000"\n`, ['5!']],
    ['a bracket is missing', 'producer:\n  a: [1,\n  acks: 1\n', ['2!']],
    ['JSON lacks a comma', '{\n  "acks": "1"\n  "linger.ms": 5\n}', ['2!']],
    ['JSON is cut off', '{\n  "acks": "1",\n  "linger.ms": 5', ['1!']],
    ['JSON has a comment', '{\n  // fast\n  "acks": "1"\n}', []],
    ['an alias is cyclic', 'a: &a\n  b: *a', ['2!']],
    ['a template inserts variables', helm('{{- toYaml .Values.env | nindent 4 }}'), ['7!']],
    ['a template inserts only labels', helm('{{- if .Values.a }}{{- end }}'), []],
    ['a template inserts a map', 'kafka:\n  config: {{ toYaml .Values.c | nindent 4 }}', ['2!']],
  ])('%s', (_, text, notes) => expect(readText(text).notes).toEqual(notes))

  test('a file that is too large gets only the note about its size', () => {
    expect(readInput(`${spring.replace('"', '')}${'        a.b: 1\n'.repeat(18_000)}`).notes).toEqual([
      { line: 1, says: expect.stringContaining('256 kB'), unread: true },
    ])
  })
})

test.each([
  ['client.properties.j2', 'acks: "1"', 'properties', 'file'],
  ['values.yml', 'acks: "1"', 'yaml', 'file'],
  ['', 'acks: "1"', 'yaml', 'guess'],
  ['', 'acks: 1', 'yaml', 'file'],
  ['kcat.conf', 'linger.ms=5', 'properties', 'file'],
  ['kafka.conf', 'kafka {\n  linger.ms=5\n}', 'hocon', 'file'],
  ['application.conf', 'kafka.acks="1"', 'hocon', 'file'],
  ['Dockerfile.kafka', '', 'environment', 'file'],
  ['.env.local', '', 'environment', 'file'],
  ['', 'try:\n    p = Producer({"acks": 1})\nexcept E:\n    pass', 'code', 'file'],
  ['', 'data:\n  a.py: |\n    import os\n    p({"acks": 1})', 'yaml', 'file'],
  ['app.json', '{"m": "ProducerConfig values: \\n\\tacks = 1\\n"}', 'log', 'file'],
  ['', 'Hello', 'properties', 'default'],
])('the file %j with %j is %s (%s)', (name, text, value, basis) =>
  expect(readText(text, { name }).syntax).toMatchObject({ value, basis }),
)

test('the option wins over the name and the content', () => {
  expect(summaryOf('acks: "1"', { name: 'a.yml', syntax: 'properties' })).toBe('acks="1"')
})

test.each([
  ['KAFKA_PROCESS_ROLES=broker, controller', 'broker, controller'],
  ['KAFKA_REPLICA_LAG_TIME_MAX_MS=30000 ms', '30000 ms'],
])('the env file %s is checked with the whole value', (text, value) =>
  expect(readInput(text, { name: 'kafka.env' }).sections[0].entries).toMatchObject([{ value }]),
)
