// Small files in the forms that Kafka users keep, each with what a correct report has. The expectations are
// model-labelled. `a|b` stands for either name or value.

import { expect, test } from 'vitest'
import { checkFiles } from '../../support/checkFiles.ts'
import cases from './files.json' with { type: 'json' }
import { expectValidFix } from './fixLaw.ts'

const rank = (severity: string) => ['fine', 'notable', 'risky', 'broken'].indexOf(severity)
const isOneOf = (options: string, value: unknown) => options.split('|').includes(String(value))
const isRead = ({ status }) => !/^(unknown|ignored|not)/.test(status)

function expectReport(want, { kafka, sections, notes }) {
  const sectionsOf = (component) => sections.filter((section) => isOneOf(component, section.component))
  const findings = sections.flatMap((section) => section.findings).filter(({ severity }) => severity !== 'fine')
  const about = (key) => findings.filter(({ keys }) => keys.some((each) => isOneOf(key, each)))
  const has = (section, [key, value]) =>
    section.settings.some((row) => isOneOf(key, row.key) && isRead(row) && isOneOf(value, row.used ?? row.given))
  const added = findings.flatMap(({ diff = '' }) => diff.split('\n')).filter((line) => line.startsWith('+'))
  expect(`${kafka}.`.startsWith(want.kafka ? `${want.kafka}.` : ''), kafka).toBe(true)
  for (const [component, count] of Object.entries(want.sections ?? {}))
    expect(sectionsOf(component)).toHaveLength(count)
  for (const [component, settings] of Object.entries(want.settings ?? {}))
    expect(
      sectionsOf(component).some((section) => Object.entries(settings).every((pair) => has(section, pair))),
      component,
    ).toBe(true)
  expect(findings.filter(({ severity }) => rank(severity) > rank(want.worst ?? 'broken'))).toEqual([])
  for (const [key, least] of Object.entries(want.findings ?? {}))
    expect(
      about(key).some(({ severity }) => rank(severity) >= rank(least)),
      key,
    ).toBe(true)
  expect((want.noFindings ?? []).flatMap(about)).toEqual([])
  expect(findings.flatMap(({ fix }) => fix?.changes ?? []).filter(({ key }) => want.keep?.includes(key))).toEqual([])
  expect(added.filter((line) => !new RegExp(want.addedLines ?? '').test(line.slice(1)))).toEqual([])
  expect(notes.length).toBeLessThanOrEqual(want.maxNotes ?? Infinity)
}

test.each(cases)('$file: $why', async (want) => {
  const { code, stdout, stderr } = await checkFiles({ [want.file]: want.text }, ...want.args, '--format', 'json')
  const output = (stdout + stderr).replaceAll(want.file, '').toLowerCase()
  expect(want.exit, stderr).toContain(code)
  for (const text of want.present ?? []) expect(output).toContain(text.toLowerCase())
  for (const text of [...(want.absent ?? []), 'example.com']) expect(output).not.toContain(text.toLowerCase())
  if (code !== 2) expectReport(want, JSON.parse(stdout))
  // The trials of the check are still known, so the law costs little here.
  await expectValidFix(want.file, want.text, want.args)
})
