import { render, screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest'
import Help from '../../src/app/frame/Help.tsx'
import Modeled from '../../src/app/modeled/ModeledDialog.tsx'
import { quorumCases, recordedCases } from '../../src/app/modeled/recordingCounts.ts'
import { Settings } from '../../src/app/scenario/form/Settings.tsx'
import { closeModeledDialog, useModeledDialog } from '../../src/app/state/modeledDialog.ts'
import { sysctlNames, sysctls } from '../../src/kafka/kernel/sysctls.ts'
import { type SettingKey, settingKeys } from '../../src/kafka/settings/form.ts'
import { modeledSettings } from '../../src/kafka/settings/modeled.ts'
import { modeledCalls, modeledSysctls } from '../../src/labs/client/modeled.ts'
import { workloadTexts } from '../../src/labs/client/scenario/applicationTexts.ts'
import { clientFaultKinds } from '../../src/labs/client/scenario/types.ts'
import { loadedLabs } from '../../src/labs/lab.ts'
import { allSwitchTexts } from '../../src/labs/modeled.ts'
import { modeledQuorumFaults, quorumLimitations } from '../../src/labs/quorum/modeled.ts'
import { modeledPartition, partitionLimitations } from '../../src/labs/replication/modeled.ts'
import { openLab } from '../support/page.ts'

// jsdom has the dialog element, but not the methods that open it.
beforeAll(() => {
  HTMLDialogElement.prototype.showModal = function () {
    this.open = true
  }
  HTMLDialogElement.prototype.close = function () {
    this.open = false
  }
})

beforeEach(() => openLab())
afterEach(() => closeModeledDialog())

const pageAt = (at = '') => {
  render(<Modeled at={at} />)
  return screen.getByRole('dialog', { name: 'What is modelled, and what is not' })
}

/** The facts on the page, by term. */
function facts(): ReadonlyMap<string, string> {
  const terms = [...pageAt().querySelectorAll('dt')]
  return new Map(terms.map((term) => [term.textContent ?? '', term.nextElementSibling?.textContent ?? '']))
}

describe('the page has a word on', () => {
  test('every setting, and on what holds it', () => {
    const said = facts()
    for (const key of settingKeys) {
      expect(said.get(key)).toContain(modeledSettings[key as SettingKey])
      expect(said.get(key)).toMatch(/Held by: .*(recorded cases|verdicts?|tables)/)
    }
  })

  test('every fault: SYN, open connection, request and answer', () => {
    const rows = [...pageAt().querySelectorAll('tbody tr')]
    const texts = rows.map((row) => [...row.children].map(({ textContent }) => textContent ?? ''))
    expect(texts.map(([kind]) => kind)).toEqual(clientFaultKinds)
    for (const [, ...effects] of texts) expect(effects.map((effect) => effect.length > 3)).toEqual(Array(4).fill(true))
  })

  test('every fault of a quorum, and what a quorum is not', () => {
    const said = facts()
    for (const { title, models } of Object.values(modeledQuorumFaults)) expect(said.get(title)).toContain(models)
    for (const gap of quorumLimitations) expect(screen.getByText(gap)).toBeVisible()
    const cases = Object.values(quorumCases).reduce((sum, count) => sum + count, 0)
    expect(said.get('Roles and epochs')?.replace(/\s/g, ' ')).toContain(`Held by: ${cases} recorded quorums`)
  })

  test('calls and partitions, with what holds them', () => {
    const said = facts()
    for (const { title, models } of [...modeledCalls, ...modeledPartition]) expect(said.get(title)).toContain(models)
    for (const gap of partitionLimitations) expect(screen.getByText(gap)).toBeVisible()
    expect(said.get('Replicas and the high watermark')).toMatch(/Held by: \d+ schedules/)
  })

  test('every caller, in the words of the menu', () => {
    const said = facts()
    expect(said.get('asks for a broker, its leader')).toMatch(/the leader of its partition/)
    for (const { choice, help } of Object.values(workloadTexts)) expect(said.get(choice('a broker'))).toBe(help)
  })

  test('every rule that can be set by itself', () => {
    const said = facts()
    for (const [name, { label }] of loadedLabs().flatMap(({ behavior }) => Object.entries(behavior.switches))) {
      expect(said.get(label)).toContain(allSwitchTexts[name].help)
    }
  })

  test('every sysctl', () => {
    const said = facts()
    for (const sysctl of sysctls) expect(said.get(sysctlNames[sysctl])).toBe(modeledSysctls[sysctl])
  })
})

test('it says how many recorded cases there are, and from which releases', () => {
  const all = Object.values(recordedCases).reduce((sum, count) => sum + count, 0)
  const said = pageAt().textContent?.match(/(\d+)\D?(\d{3}) recorded cases of Kafka’s own/)
  expect(Number(`${said?.[1]}${said?.[2]}`)).toBe(all)
  for (const release of Object.keys(recordedCases))
    expect(screen.getAllByText(new RegExp(`${release}: `))[0]).toBeVisible()
})

test('what it is opened at has the focus', () => {
  pageAt('request.timeout.ms')
  expect(document.activeElement).toHaveTextContent(/^request\.timeout\.ms$/)
})

test('a chapter is reached from the list on top', async () => {
  pageAt()
  await userEvent.click(screen.getByRole('button', { name: 'Known gaps' }))
  expect(document.activeElement).toBe(screen.getByRole('heading', { name: 'Known gaps' }))
})

test('the help leads to it', async () => {
  const closed = vi.fn()
  render(<Help onClose={closed} />)
  await userEvent.click(screen.getByRole('button', { name: 'What is modelled, and what is not' }))
  expect(useModeledDialog.getState().modeled).toBe('')
})

test('a setting in hand leads to what is modelled of it', async () => {
  render(<Settings />)
  await userEvent.click(screen.getByRole('button', { name: /^What is modelled: / }))
  expect(settingKeys).toContain(useModeledDialog.getState().modeled)
})

test('an address that opened it does so no more once it is closed', () => {
  history.replaceState(null, '', '/?modelled=tcp&x=1#c1.leader.1')
  closeModeledDialog()
  expect(location.search + location.hash).toBe('?x=1#c1.leader.1')
})
