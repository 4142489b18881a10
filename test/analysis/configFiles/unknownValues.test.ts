// Code whose final values are not in the file, and similar code whose values are.

import { expect, test } from 'vitest'
import { readInput } from '../../../src/analysis/configFiles/read.ts'
import { quickReport } from '../../../src/tools/doctor/buildReport.ts'
import { countingSeverity } from '../../../src/tools/doctor/certainty.ts'

const severityOf = (text: string, name: string): string =>
  quickReport(readInput(text, { name }), {})
    .sections.map(({ severity }) => severity)
    .join()

/** Each sets a value that the client rejects, and has `%` before the client is created. */
const programs = {
  java: 'class A {\n  void f(Map extra) {\n    Properties p = new Properties();\n    p.put("acks", "7");\n    %\n    new KafkaProducer<>(p);\n  }\n}',
  kt: 'fun f(extra: Props) {\n  val p = Properties().apply {\n    put("acks", "7")\n    %\n  }\n  KafkaProducer<K, V>(p)\n}',
  scala: 'val p = Map("acks" -> "7")%\nnew KafkaProducer[K, V](p.asJava)',
  py: "from confluent_kafka import Producer\ndef f(extra):\n    c = {'linger.ms': -7}\n    %\n    return Producer(c)",
  go: 'package a\nfunc f() {\n\tc := kafka.ConfigMap{"linger.ms": -7}\n\t%\n\tp, err := kafka.NewProducer(&c)\n}',
  js: "const Kafka = require('node-rdkafka')\nconst p = new Kafka.Producer({\n  'linger.ms': -7,\n  %\n})",
  cs: 'using Confluent.Kafka;\nvar c = new ProducerConfig { LingerMs = -7 };\n%\nvar p = new ProducerBuilder<K, V>(c).Build();',
  rs: 'use rdkafka::ClientConfig;\nlet p: FutureProducer = ClientConfig::new()\n    .set("linger.ms", "-7")%\n    .create()?;',
}
const check = (language: keyof typeof programs, code: string) =>
  severityOf(programs[language].replace('%', code), `a.${language}`)

test.each([
  ['java', 'for (var e : extra.entrySet()) {\n      p.put(e.getKey(), e.getValue());\n    }'],
  ['java', 'extra.forEach((k, v) -> p.put(k, v));'],
  ['java', 'extra.forEach(p::put);'],
  ['java', 'p.putAll(extra);'],
  ['java', 'p.putAll(settings.getAll());'],
  ['java', 'try (var in = open()) { p.load(in); }'],
  ['java', 'Tuning.apply(p);'],
  ['java', 'if (acks != null) p.put("acks", acks);'],
  ['kt', 'putAll(extra)'],
  ['kt', 'this[name] = value'],
  ['scala', ' ++ extra'],
  ['py', 'c.update(extra)'],
  ['py', 'c.update({k: v for k, v in extra})'],
  ['py', 'for k in extra: c[k] = extra[k]'],
  ['py', 'c |= extra'],
  ['py', 'c = {**c, **extra}'],
  ['py', 'c = dict(c, **extra)'],
  ['py', 'c = c | extra'],
  ['go', 'for k, v := range extra {\n\t\tc[k] = v\n\t}'],
  ['go', 'if err := c.SetKey(k, v); err != nil {\n\t}'],
  ['go', 'maps.Copy(c, extra)'],
  ['js', '...extra,'],
  ['js', '[name]: value,'],
  ['cs', 'configuration.GetSection("Kafka").Bind(c);'],
  ['cs', 'foreach (var e in extra) c.Set(e.Key, e.Value);'],
  ['rs', '\n    .set(key, value)'],
] as const)('%s is judged as written, and only risky, before %j', (language, code) => {
  const [text, name] = [programs[language].replace('%', code), `a.${language}`]
  const { sections, notes } = quickReport(readInput(text, { name }), {})
  expect(sections.map(countingSeverity)).toEqual(['risky'])
  expect(notes.map(({ says }) => says).join()).toContain('checked as written')
  // A review must not rest on such a value.
  expect(readInput(text, { name, needsFinalValues: true }).sections[0].unresolved).toHaveLength(1)
})

test.each(['p.remove("acks");', 'p.put(Names.ACKS, "all");'])('there is no verdict on a value before %j', (code) =>
  expect(check('java', code)).toBe('fine'),
)

test('an upgrade that rejects an overridable value is only risky', () => {
  const text = programs.java.replace('"acks", "7"', '"delivery.timeout.ms", "30000"').replace('%', 'p.putAll(extra);')
  const [section] = quickReport(readInput(text, { name: 'A.java' }), { kafka: '3.9', to: '4.0' }).sections
  expect(countingSeverity(section)).toBe('risky')
})

test.each([
  ...Object.keys(programs).map((language) => [language, '']),
  ['java', 'p.put(JsonSerializer.TYPE_MAPPINGS, types);'],
  ['java', 'log.info("Settings: {}", p);'],
  ['java', 'addSsl(p);'],
  ['java', 'p.putAll(Map.of("linger.ms", 5));'],
  ['java', 'p.putAll(extra);\n    p.put("acks", "8");'],
  ['java', 'extra.put(key, value);'],
  ['py', "c.update({'acks': 'all'})"],
  ['py', 'print(c)'],
])('%s is still broken with %j', (language, code) => expect(check(language, code)).toBe('broken'))

const MAKER = 'class A {\n  Map make() {\n    Map p = new HashMap<>();\n    p.put("acks", "7");\n    return p;\n  }\n'
test.each([
  ['a map that is returned', `${MAKER}}`, 'A.java', 'risky'],
  ['a returned map that a client gets', `${MAKER}  Object p = new KafkaProducer<>(make());\n}`, 'A.java', 'broken'],
  ['a test', programs.java.replace('%', ''), 'ATest.java', 'risky'],
  ['a condition', programs.java.replace('%', 'if (safe) p.put("acks", "all");'), 'A.java', 'risky,fine'],
])('%s', (_, text, name, severity) => expect(severityOf(text, name)).toBe(severity))

test.each([
  ['not set', 'fine'],
  ['broker:<port>', 'fine'],
  ['YOUR_BROKER', 'fine'],
  ['localhost', 'broken'],
])('the address %j in code is %s', (address, severity) =>
  expect(
    severityOf(
      programs.java.replace('"7"', '"all"').replace('%', `p.put("bootstrap.servers", "${address}");`),
      'A.java',
    ),
  ).toBe(severity),
)

test.each([
  ['', 'broken'],
  ['Configure(options);', 'risky'],
])('a variable at the top of a C# file, followed by %j, is %s', (code, severity) => {
  const text = `using Confluent.Kafka;\nvar options = new ProducerConfig { BootstrapServers = "a:1", TransactionalId = "a", MessageTimeoutMs = 90000 };\n${code}`
  expect(severityOf(text, 'A.cs')).toBe(severity)
})
