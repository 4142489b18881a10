// Reads the settings that a Java client or a broker logs when it is created.

import { settingKeys } from '../../../base/kafka/settings/form.ts'
import { ASSIGNOR_KEY, INSTANCE_KEY, simulatedAssignorOf } from '../../../base/kafka/settings/settings.ts'
import type { LoggingProcess } from '../types.ts'
import type { LogTimeReader, Stamp } from './clock.ts'

export type SettingList = {
  readonly process: LoggingProcess
  readonly settings: { [key: string]: string }
  readonly stamp: Stamp | undefined
  /** The header and the lines of the list, without prefixes, wrapping and names. */
  readonly lines: string[]
  id?: string
  servers?: string
  /** The list is sorted, and has reached the keys after the last timer. */
  isComplete?: true
}

const MAX_LISTS = 200
const MAX_SETTINGS = 500
/** A list has ended after this many other lines of its container. Fewer can be from another thread, or wrapped. */
const MAX_OTHER_LINES = 5

const HEADER = /\b(\w*)Config ?values:/
const SETTING = /(?:^|[\s",])([a-z][\w.]{0,99}) =(?: (\[[^\]]{0,2000}\]|[^\s",]*))?/g
/** Any other value could be a name of the user's. */
const PLAIN_VALUE = /^(?:-?\d{1,19}|true|false|all|none|rebootstrap|classic|consumer)$/i
/** The check's rules ask only whether these are set. */
const NAMES = ['group.id', INSTANCE_KEY, 'transactional.id']

/** By the name of a client in a log. */
const processes: { readonly [name: string]: LoggingProcess | undefined } = {
  Producer: 'producer',
  Consumer: 'consumer',
  AdminClient: 'admin',
  Kafka: 'server',
}

const simulatedKeys = new Set(settingKeys)

export class SettingLists {
  private lists: SettingList[] = []
  /** By container. */
  private readonly open = new Map<string, { readonly list: SettingList; others: number }>()

  read(text: string, source: string, clock: LogTimeReader): void {
    const hasHeader = text.includes('values:') && HEADER.test(text)
    if (!hasHeader && this.open.size === 0) return
    const [before, ...parts] = hasHeader ? text.split(HEADER) : [text]
    this.readSettings(before, source)
    for (let n = 0; n < parts.length; n += 2) {
      const process = processes[parts[n]]
      this.open.delete(source)
      if (!process || this.open.size >= MAX_LISTS) continue
      const list = { process, settings: {}, stamp: clock.now(), lines: [`${parts[n]}Config values:`] }
      this.lists = [...this.lists.slice(1 - MAX_LISTS), list]
      this.open.set(source, { list, others: 0 })
      this.readSettings(parts[n + 1], source)
    }
  }

  /** The latest list of a process. With an ID, that of another client does not count. */
  find(process: LoggingProcess, id: string | undefined): SettingList | undefined {
    return this.lists.findLast((each) => each.process === process && (id === undefined || !each.id || each.id === id))
  }

  private readSettings(text: string, source: string): void {
    const open = this.open.get(source)
    if (!open) return
    const { list } = open
    open.others++
    // matchAll would copy the expression for each line.
    for (let match = SETTING.exec(text); match; match = SETTING.exec(text)) {
      const [, key, value = ''] = match
      open.others = 0
      if (key >= 'ssl') list.isComplete = true
      const shown = NAMES.includes(key) ? value !== 'null' && value && 'name' : PLAIN_VALUE.test(value) && value
      if (shown && list.lines.length < MAX_SETTINGS) list.lines.push(`${key} = ${shown}`)
      if (key === 'client.id') list.id ??= value
      else if (key === 'bootstrap.servers') list.servers ??= value
      else if (key === INSTANCE_KEY) list.settings[key] ??= value === 'null' ? 'none' : 'per-consumer'
      else if (key === ASSIGNOR_KEY) list.settings[key] ??= simulatedAssignorOf(value)
      else if (simulatedKeys.has(key) && PLAIN_VALUE.test(value)) list.settings[key] ??= value.toLowerCase()
    }
    if (open.others > MAX_OTHER_LINES) this.open.delete(source)
  }
}
