// Reads data that a person wrote. It converts each value to what the strict reader expects, which then checks it. Every
// lab reads through `Reader`, so every lab gets defaults, any letter case, typed numbers and warnings.

import type { Problem } from '../../core/problem.ts'
import { matchWord } from '../../core/text/spelling.ts'
import { parseTypedNumber } from '../../core/text/typedNumber.ts'
import { type ClientRole, clientRoles, usesLibrdkafka } from '../../kafka/clients.ts'
import { releaseById } from '../../kafka/releases.ts'
import { isOnlyOfLibrdkafka, settingInAnyRelease, settingKeys } from '../../kafka/settings/form.ts'
import { settingIdOf } from '../../kafka/settings/librdkafkaKeys.ts'
import { librdkafkaSettingIn, roleOfSetting } from '../../kafka/settings/settings.ts'
import type { Component } from '../../kafka/settings/types.ts'
import type { Open } from '../edit/openSettings.ts'
import { messageLabel } from '../faults.ts'
import { readField } from '../fields/field.ts'
import type { Lab } from '../lab.ts'
import { labSummaries, loadedLabs } from '../labs.ts'
import { ignoredSetting } from '../openRules.ts'
import type { Bounds } from '../parse/bounds.ts'
import { childPath, type Fields, fieldIn, formatChoices, isObject, type ReadClients, Reader } from '../parse/reader.ts'
import { parseSettingNumber } from '../parse/settingValues.ts'
import { accountFor, type GivenSetting, isUsed, readClusterLayout } from './accounts.ts'
import { brokerSettingsOf, type VariantFault } from './brokerSettings.ts'
import { DEFAULT_FILE_RELEASE, type Defaults, defaultsOf } from './defaults.ts'
import { explainIgnoredNodes, isWordForNodes } from './nodesKey.ts'
import { asSimulatedChoice, sectionsOf } from './settingSections.ts'
import { type KeysRead, warnAboutSettingAccount, warnAboutUnknownKeys } from './unknownKeys.ts'

/** Enough for the complete configuration of a broker. */
const MAX_ENTRIES = 1000

const SETTINGS_HINT = 'Use an object of Kafka settings and their values.'

type Entry = [key: string, value: unknown]

type WrittenSetting = GivenSetting & { readonly section: string }

/** The clients that a setting is given to. Outside a section, it can be meant for either. */
const rolesOf = ({ roles }: GivenSetting): readonly ClientRole[] =>
  clientRoles.filter((role) => roles.length === 0 || roles.includes(role === 'consumers' ? 'consumer' : role))

const isScalar = (input: unknown): boolean => ['string', 'number', 'boolean'].includes(typeof input)

/** What the page calls a lab, a fault or a message. People write what they see. */
const labelsOf = (word: string): string[] => [
  ...labSummaries().flatMap(({ name, title }) => (name === word ? title : [])),
  ...loadedLabs().flatMap(({ faults }) => faults[word]?.label ?? []),
  ...loadedLabs().flatMap(({ faults }) => faults[word]?.formerLabel ?? []),
  messageLabel(word),
]

/** Returns the field that a written key stands for. People write some plurals as singulars. */
function fieldNameOf(key: string, path: string): string {
  if (/^variants\.\d+$/.test(path) && matchWord(key, ['client'])) return 'clients'
  if (/^variants\.\d+\.clients$/.test(path) && matchWord(key, ['consumer'])) return 'consumers'
  return key
}

/** The allowed value that the input spells, or else the input. */
export function asOneOf(input: unknown, values: readonly unknown[]): unknown {
  if (!isScalar(input) || values.includes(input)) return input
  const text = String(input).replace(/^(\d+)\.0+$/, '$1')
  const flag = text.replace(/^\s*(yes|on|1)\s*$/i, 'true').replace(/^\s*(no|off|0)\s*$/i, 'false')
  const isLabel = (value: unknown) => matchWord(text, labelsOf(String(value)))
  return matchWord(text, values) ?? matchWord(flag, values) ?? values.find(isLabel) ?? input
}

export class ForgivingReader extends Reader {
  override readonly ignoresCase = true
  /** What the broker settings of the variants stand for. */
  readonly variantFaults: VariantFault[] = []
  private readonly objects: KeysRead[] = []
  private readonly ignored: Problem[] = []
  /** The settings that were ignored, but could change the outcome. */
  readonly open: Open[] = []
  /** The fields of the workload that the settings of the servers state. */
  layout: ReturnType<typeof readClusterLayout> = {}
  /** The ids of the optional settings in the file (optionalSettings.ts). */
  readonly optional = new Set<string>()
  private readonly takes: (id: string) => boolean
  private readonly data: unknown
  private readonly repeatedPaths = new Set<string>()
  /** Where the file has each setting, by its path under the component. */
  private readonly writtenPaths = new Map<string, string>()
  /** Where the file has the nodes of a world, if it uses another word for them. */
  private readonly nodesPaths = new Map<string, string>()
  private readonly lab: Lab
  private readonly defaults: Defaults

  /** `kind` is that of the file's workload, if it names one. `data` is the whole file. */
  constructor(lab: Lab, kind: string | undefined, data?: unknown, takes: (id: string) => boolean = () => true) {
    super()
    this.takes = takes
    this.data = data
    this.lab = lab
    this.defaults = defaultsOf(lab, kind)
  }

  override silent(): Reader {
    return new ForgivingReader(this.lab, undefined)
  }

  override warn(path: string, what: string, hint: string): void {
    this.ignored.push({ path, what, hint })
  }

  /** The keys that were repeated or ignored. */
  warnings(): readonly Problem[] {
    const what = 'This field is given more than once. The last value is used.'
    const repeated = [...this.repeatedPaths].map((path) => ({ path, what, hint: 'Keep 1 value.' }))
    return [...repeated, ...this.ignored, ...warnAboutUnknownKeys(this.objects, this.lab)]
  }

  override peek(input: unknown, path: string, key: string, words: readonly unknown[] = []): unknown {
    const value = writtenField(input, key)
    return asOneOf(value ?? this.defaults(path, key) ?? value, words)
  }

  override has(input: unknown, key: string): boolean {
    return (writtenField(input, key) ?? undefined) !== undefined
  }

  /** A field that is null counts as omitted. `get` returns the default of an omitted field. */
  override fields(input: unknown, path: string, keys: readonly string[]): Fields | undefined {
    if (!isObject(input)) {
      this.object(input, path, keys.length > 0 ? `Use an object with ${formatChoices(keys)}.` : 'Remove it.')
      return undefined
    }
    const isKnobs = path.endsWith('.knobs')
    const hasNodes = /^(variants\.\d+\.)?world$/.test(path) && (path === 'world' || keys.includes('nodes'))
    const written = hasNodes ? this.withNodesKey(Object.entries(input), path, keys) : Object.entries(input)
    const entries = written.map(([key, value]): Entry => [fieldNameOf(key, path), value])
    const given = this.known(entries, path, isKnobs ? Object.keys(this.lab.switches) : keys)
    for (const key of [...given.keys()].filter((each) => !keys.includes(each)))
      this.add(childPath(path, key), 'This release has no such switch.', 'Remove it, or choose a release that has it.')
    return { has: (key) => given.has(key), get: (key) => given.get(key) ?? this.defaults(path, key) }
  }

  /** Renames the page's word for the nodes to `nodes`, and warns about such a word if it cannot stand for them. */
  private withNodesKey(entries: readonly Entry[], path: string, keys: readonly string[]): Entry[] {
    const hasNodes = entries.some(([key]) => matchWord(key, ['nodes']))
    return entries.flatMap(([key, value]): Entry[] => {
      if (!isWordForNodes(key) || matchWord(key, keys)) return [[key, value]]
      const hint = explainIgnoredNodes(key, value, this.lab, hasNodes)
      if (hint) this.warn(childPath(path, key), 'This field is not known and is ignored.', hint)
      else this.nodesPaths.set(childPath(path, 'nodes'), childPath(path, key))
      return hint ? [] : [['nodes', value]]
    })
  }

  /** A problem of the nodes names their key as the file has it. */
  override add(path: string, what: string, hint: string): void {
    super.add(
      path.replace(/^(variants\.\d+\.)?world\.nodes\b/, (nodes) => this.nodesPaths.get(nodes) ?? nodes),
      what,
      hint,
    )
  }

  /** The entries that spell one of `keys`. The others become warnings, unless it `takesAny`. */
  private known(
    entries: readonly Entry[],
    path: string,
    keys: readonly string[],
    takesAny = false,
  ): Map<string, unknown> {
    const given = new Map<string, unknown>()
    const unknown = new Set<string>()
    if (entries.length > MAX_ENTRIES)
      this.add(path, `This object has ${entries.length} entries.`, `Use at most ${MAX_ENTRIES}.`)
    for (const [written, value] of entries.slice(0, MAX_ENTRIES)) {
      const key = takesAny ? written : matchWord(written, keys)
      if (key === undefined) unknown.add(written.trim())
      else {
        if (given.has(key) && given.get(key) !== value) this.repeatedPaths.add(childPath(path, key))
        if (value === null || value === undefined) given.delete(key)
        else given.set(key, value)
      }
    }
    this.objects.push({ path, known: keys, unknown: [...unknown] })
    return given
  }

  override settingPath(parent: string, component: Component, key: string): string {
    const path = super.settingPath(parent, component, key)
    return this.writtenPaths.get(path) ?? path
  }

  /** The settings of each section, in the order of the file. Settings outside a section have the path of `input`. */
  private sections(input: unknown, path: string, component: Component): [path: string, settings: Entry[]][] {
    const entries = Object.entries(this.object(input, path, SETTINGS_HINT) ?? {}).filter(
      (entry) => !this.readBrokerSection(entry, path),
    )
    const names = sectionsOf(component)
    const isSection = ([key, value]: Entry) => isObject(value) || matchWord(key, names) !== undefined
    const used = this.known(entries.filter(isSection), path, names)
    const sections: [string, Entry[]][] = [[path, []]]
    for (const entry of entries) {
      const name = matchWord(entry[0], names)
      if (!isSection(entry)) sections[sections.length - 1][1].push(entry)
      else if (name !== undefined && used.has(name) && used.get(name) === entry[1]) {
        const at = childPath(path, name)
        sections.push([at, Object.entries(this.object(entry[1], at, SETTINGS_HINT) ?? {})], [path, []])
        used.delete(name)
      }
    }
    return sections
  }

  /** Returns false unless the entry is a broker's section with a setting that the lab simulates as a fault. */
  private readBrokerSection([name, section]: Entry, parent: string): boolean {
    const variant = /^variants\.(\d+)\.config$/.exec(parent)?.[1]
    const settings = brokerSettingsOf(this.lab).filter(({ key }) => this.has(section, key))
    if (!variant || !matchWord(name, ['broker']) || !isObject(section) || settings.length === 0) return false
    const path = childPath(parent, 'broker')
    const given = this.known(
      Object.entries(section),
      path,
      settings.map(({ key }) => key),
    )
    for (const { key, kind, name, field } of settings) {
      const value = readField(field, given.get(key), { reader: this, path: childPath(path, key) })
      this.variantFaults.push({ variant: Number(variant), fault: { at: 0, kind, node: 0, [name]: value, on: true } })
    }
    return true
  }

  /** The settings of all sections, each with the roles of its process. */
  private writtenSettings(input: unknown, path: string, component: Component): WrittenSetting[] {
    return this.sections(input, path, component).flatMap(([section, entries]) => {
      const name = section.slice(path.length + 1)
      const isServer = component === 'cluster' && (name === 'broker' || name === 'controller')
      const layout = isServer ? this.layoutIn(entries, section) : {}
      this.layout = { ...this.layout, ...layout }
      const isCombined = isServer && asOneOf(this.inWorkload('combinedNodes') ?? layout.combinedNodes, [true]) === true
      const roles = isCombined
        ? ['broker', 'controller']
        : sectionsOf(component)
            .slice(1)
            .filter((each) => each === name)
      const spelled = entries.map(([key, value]): Entry => [matchWord(key, settingKeys) ?? key.trim(), value])
      const given = this.known(spelled, section, [], true)
      if (layout.controllers) given.delete('controller.quorum.voters')
      if ('combinedNodes' in layout) given.delete('process.roles')
      const isLeftOut = (id: string): boolean => this.optional.has(id) && !this.takes(id)
      return [...given].flatMap(([key, value]) =>
        isServer && isLeftOut(childPath(section, key)) ? [] : { key, value, roles, section },
      )
    })
  }

  private takesOptional(path: string, key: string): boolean {
    const id = childPath(path, key)
    this.optional.add(id)
    return this.takes(id)
  }

  /** A setting that the workload cannot take is open. */
  private layoutIn(entries: readonly Entry[], section: string): ReturnType<typeof readClusterLayout> {
    return readClusterLayout((key) => {
      const value = entries.find(([each]) => each === key)?.[1]
      if (value === undefined || this.takesOptional(section, key)) return value
      this.open.push(ignoredSetting(key))
      this.ignored.push({
        path: childPath(section, key),
        what: 'The simulated cluster cannot have these controllers, so this setting is not simulated.',
        hint: 'Set "controllers" and "combinedNodes" in the workload to the values that come closest to your cluster.',
      })
      return undefined
    })
  }

  /** A field of the workload as it is written. */
  inWorkload(key: string): unknown {
    return workloadFieldIn(this.data, key)
  }

  /** The value in force of each setting that the lab simulates. */
  private givenSettings(
    input: unknown,
    path: string,
    component: Component,
    { clients, own, isParked }: ReadClients,
  ): Map<string, unknown> {
    const variant = [writtenField(this.data, 'variants')].flat()[Number(path.split('.')[1])]
    const kafka = releaseById(String(writtenField(variant, 'kafka')), this.lab.releases)?.id ?? DEFAULT_FILE_RELEASE
    const hasConsumers = Number(this.inWorkload('consumers')) > 0
    const written = this.writtenSettings(input, path, component)
    const parked = written.filter(({ key }) => isParked && isOnlyOfLibrdkafka(key, 'cluster'))
    const accounts = accountFor(
      written.filter((each) => !parked.includes(each)),
      {
        component,
        kafka,
        hasConsumers,
        clients,
        javaRoles: clientRoles.filter((role) => !own?.[role]),
        isStored: this.has(this.data, 'v'),
        takes: (key) => this.takesOptional(`${path}.${component}`, key),
      },
    )
    for (const account of accounts) {
      const { given, fate, key, value } = account
      const at = childPath(given.section, given.key)
      if (isUsed(account)) this.writtenPaths.set(super.settingPath(path, component, key), at)
      if (fate === 'misplaced' || fate === 'unusable' || (fate === 'open' && /^(?=.*[._])[\w.-]{1,80}$/.test(key)))
        this.open.push(ignoredSetting(key, value))
      if (account.warning && fate !== 'overridden') this.ignored.push({ path: at, ...account.warning })
      else if (fate === 'open' || fate === 'no effect')
        this.objects.push({
          path: given.section,
          known: settingKeys,
          unknown: [given.key],
          isHarmless: fate !== 'open',
          isOfLibrdkafka: rolesOf(given).some((role) => usesLibrdkafka({ clients }, role)),
        })
      else if (fate === 'misplaced' || fate === 'unusable' || fate === 'equivalent')
        this.ignored.push({ path: at, ...warnAboutSettingAccount(account, component) })
      else if (fate === 'overridden') {
        const { given: used } = accounts.find((each) => isUsed(each) && each.key === key) ?? account
        const isOfSameProcess =
          String(used.roles) === String(given.roles) || used.roles.length * given.roles.length === 0
        if (isOfSameProcess && used.value !== value) this.repeatedPaths.add(childPath(used.section, used.key))
      }
    }
    return new Map([...accounts.filter(isUsed), ...parked].map(({ key, value }) => [key, value]))
  }

  /** A workload has only one component, so its settings may also be written without it. */
  override settings(input: unknown, path: string, component: Component, of: ReadClients = {}): Entry[] {
    const given = this.givenSettings(input, path, component, of)
    const components = new Set(labSummaries().flatMap(({ workloads }) => Object.values(workloads)))
    return [...given].flatMap(([key, written]): Entry[] => {
      const role = roleOfSetting(settingIdOf(key), component)
      const native = role && usesLibrdkafka(of, role) ? librdkafkaSettingIn(key, component) : undefined
      const value = asSimulatedChoice(key, written, native?.client)
      if (typeof value !== 'string') return [[key, value]]
      // A parked setting can belong to another component.
      const row =
        native ??
        [component, ...components].map((each) => settingInAnyRelease(key, each)).find(Boolean) ??
        librdkafkaSettingIn(key, 'cluster')
      if (row === undefined) return [[key, value]]
      if (row.words) return [[key, asOneOf(value, row.words)]]
      const at = this.settingPath(path, component, key)
      const number = this.take(parseSettingNumber(value, key, key, at, row.allowsFraction))
      return number === undefined ? [] : [[key, number]]
    })
  }

  /** A number of nodes stands for that many default nodes. */
  override list(input: unknown, path: string, least: number, most: number, of: string): readonly unknown[] {
    if (path !== 'world.nodes' || !isScalar(input)) return super.list(input, path, least, most, of)
    const bounds = { name: `The number of ${of}`, min: least, max: most, unit: '' } as const
    return Array.from({ length: this.integer(input, this.nodesPaths.get(path) ?? path, bounds, least) }, (_, i) =>
      this.lab.nodes.fresh(i + 1),
    )
  }

  override integer(input: unknown, path: string, bounds: Bounds, fallback: number): number {
    if (typeof input !== 'string') return super.integer(input, path, bounds, fallback)
    if (/\.(node|peer|from|to)$/.test(path) && /^[a-z]/i.test(input)) {
      this.add(path, `${bounds.name} must be an index, not a name.`, 'Use 0 for the first node and 1 for the second.')
      return fallback
    }
    const number = this.take(parseTypedNumber(input, bounds, path))
    return number === undefined ? fallback : super.integer(number, path, bounds, fallback)
  }

  /** Only the times of the view can have a fraction. */
  override number(input: unknown, path: string, min: number, max: number): number | undefined {
    if (typeof input !== 'string') return super.number(input, path, min, max)
    const isDecimal = /^\d+(\.\d*[1-9])?(e-\d+)?$/.test(input)
    const time = isDecimal ? Number(input) : this.take(parseTypedNumber(input, { name: 'The time', unit: 'ms' }, path))
    return time === undefined ? undefined : super.number(time, path, min, max)
  }

  override flag(input: unknown, path: string, fallback: boolean): boolean {
    return super.flag(asOneOf(input ?? fallback, [true, false]), path, fallback)
  }

  override oneOf<T extends string | number | boolean>(
    input: unknown,
    path: string,
    values: readonly T[],
  ): T | undefined {
    return super.oneOf(asOneOf(input, values), path, values)
  }

  override text(input: unknown, path: string, longest: number, fallback: string): string {
    return super.text(isScalar(input) ? String(input).replace(/[\t\r\n]+/g, ' ') : input, path, longest, fallback)
  }
}

/** A field of unchecked data, in any spelling of its key. The last one counts. */
export const writtenField = (input: unknown, key: string): unknown =>
  isObject(input)
    ? fieldIn(
        input,
        Object.keys(input)
          .reverse()
          .find((written) => matchWord(written, [key])) ?? key,
      )
    : undefined

export const workloadFieldIn = (data: unknown, key: string): unknown =>
  writtenField(writtenField(writtenField(data, 'world'), 'workload'), key)
