// Works out which settings of a map in source code apply together.

import { groupBy } from '../../../../../base/core/groupBy.ts'
import { memoize } from '../../../../../base/core/memoize.ts'
import { functionAround, functionName } from './blocks.ts'
import type { Base, CodeMap, MapChange, MapEntry } from './maps.ts'

export const ADDRESS = /^(bootstrap\.?servers|metadata\.broker\.list)$/i
/** Settings that no rule relates to others. A branch that has only these is no configuration of its own. */
const INDEPENDENT = /ssl|sasl|secur|serializer|servers|broker.?list|(client|group).?id|debug|schema|interceptor/i
const MAX_BRANCHES = 20
const MAX_BASES = 4
const MAX_BASE_DEPTH = 3

/** `entries` and the settings of `base` that they do not override. */
function over(base: readonly MapEntry[], entries: readonly MapEntry[]): MapEntry[] {
  const keys = new Set(entries.map(({ key }) => key))
  return [...base.filter(({ key }) => !keys.has(key)), ...entries]
}

const withUnknownValue = (entry: MapEntry): MapEntry => ({ ...entry, value: undefined, isOverridable: false })

const asOverridable = (entry: MapEntry): MapEntry => ({ ...entry, isOverridable: true })

/** One list of settings for each branch, because the settings of two branches may never apply together. */
function variantsOf(entries: readonly MapEntry[]): MapEntry[][] {
  const branches = groupBy(entries, (entry) => entry.branches.join())
  // The one function that sets the address of a field also sets it up.
  const setups = entries.filter(({ key }) => ADDRESS.test(key)).map((entry) => entry.branches.join())
  const main = setups.length === 1 && /^function \d+$/.test(setups[0]) ? setups[0] : ''
  let common = over(branches.get('') ?? [], branches.get(main) ?? [])
  const others = [...branches].filter(([path]) => path !== '' && path !== main)
  const isOwn = ([, own]: [string, MapEntry[]]) => own.some(({ key, value }) => value && !INDEPENDENT.test(key))
  for (const [, own] of others.filter((branch) => !isOwn(branch)).slice(0, MAX_BRANCHES)) {
    const afterBranch = (entry: MapEntry): MapEntry => {
      const rivals = own.filter(({ key }) => key === entry.key)
      if (rivals.length > 0 && ADDRESS.test(entry.key)) return withUnknownValue(entry)
      return rivals.some(({ value }) => !value) ? asOverridable(entry) : entry
    }
    common = over(own, common.map(afterBranch))
  }
  const variants = others
    .filter(isOwn)
    .map(([, [{ branches: path }]]) =>
      path.reduce((all, _, i) => over(all, branches.get(path.slice(0, i + 1).join()) ?? []), common),
    )
  const isExhaustive = variants.length > 1 && others.some(([path]) => path.startsWith('else'))
  const isIncomplete = variants.length > 0 && common.every(({ key, value }) => !value || INDEPENDENT.test(key))
  return isExhaustive || isIncomplete ? variants : [common, ...variants]
}

/** A setting with the offset at which it enters a map. */
type Timed = MapEntry & { readonly at: number }

type Source = { readonly source: CodeMap; readonly at: number }

type Configuration = {
  readonly map: CodeMap
  readonly variants: readonly (readonly MapEntry[])[]
  /** The changes with an unknown result, also those of the maps that it takes over. */
  readonly changes: readonly MapChange[]
  /** The file shows that a client gets the map. */
  readonly isFinal: boolean
}

const NEW_CLIENT =
  /\b(?![a-z])\w*(Producer|Consumer|AdminClient)(Factory|Builder)?(<.*>|\[.*\])?(\(| = ClientConfig)|Admin(Client)?\.create\(|create::</

/**
 * The configurations of the maps in `settings`, with what they take over from others. A map that is only a part of
 * others has none, because its settings may be valid only together with theirs. A setting has no value if a later
 * change names its key, and is overridable if such a change can set any key.
 */
export function configurationsOf(
  maps: readonly CodeMap[],
  settings: ReadonlyMap<CodeMap, readonly MapEntry[]>,
): Configuration[] {
  const byFunction = groupBy(settings.keys(), ({ block }) => {
    const home = functionAround(block)
    return home && functionName(home)
  })
  const variants = new Map([...settings].map(([map, own]) => [map, variantsOf(own)]))
  const sources = new Map<CodeMap, Source[]>()
  const parts = new Set<CodeMap>()

  function mapOf(base: Base): CodeMap | undefined {
    if ('map' in base) return base.map
    const found = byFunction.get(base.call)?.filter(({ isParameter }) => isParameter || !base.isParameter)
    return found?.length === 1 ? found[0] : undefined
  }

  function sourcesOf(map: CodeMap): Source[] {
    const known =
      sources.get(map) ??
      map.bases
        .map((base) => ({ source: mapOf(base) ?? map, at: base.at }))
        .filter(({ source }) => source !== map)
        .slice(0, MAX_BASES)
    sources.set(map, known)
    return known
  }

  const changesOf = memoize((map: CodeMap): MapChange[] =>
    map.changes.filter(({ source, isBeforeUse }) => {
      const known = source && mapOf(source)
      const isKnown = known && known.entries.length > 0 && known.changes.every(({ at }) => at < 0)
      return (map.isInUse || !isBeforeUse) && !(isKnown && (!known.isParameter || 'call' in source))
    }),
  )

  function merged(map: CodeMap, own: readonly MapEntry[], depth: number): MapEntry[] {
    const inherited = (depth < MAX_BASE_DEPTH ? sourcesOf(map) : []).flatMap(({ source, at }): Timed[] => {
      parts.add(source)
      return merged(source, variants.get(source)?.[0] ?? [], depth + 1).map((entry) => ({ ...entry, at }))
    })
    const all = [...inherited, ...own.map((entry) => ({ ...entry, at: entry.start }))].sort((a, b) => a.at - b.at)
    const last = new Map(all.map((entry) => [entry.key, entry]))
    const isOwn = ({ at, start }: Timed) => at === start
    // A key that the map itself sets twice is kept, so that it gets a note.
    const kept = all.filter(
      (entry) => last.get(entry.key) === entry || (depth === 0 && isOwn(entry) && isOwn(last.get(entry.key) as Timed)),
    )
    return kept.map((entry) => {
      const later = changesOf(map).filter(({ at }) => at > entry.at)
      if (later.some(({ key }) => key === entry.key)) return withUnknownValue(entry)
      return later.some(({ key }) => key === undefined) ? asOverridable(entry) : entry
    })
  }

  const used = maps.filter(({ isInUse, head }) => isInUse || NEW_CLIENT.test(head))
  const passedOn = used.flatMap((map) => (changesOf(map).length === 0 ? map.bases.map(mapOf) : []))
  const final = new Set([...used, ...passedOn])
  const all = [...variants].map(([map, lists]) => ({
    map,
    variants: lists.map((own) => merged(map, own, 0)),
    changes: [map, ...sourcesOf(map).map(({ source }) => source)].flatMap(changesOf),
    isFinal: final.has(map),
  }))
  return all.filter(({ map }) => !parts.has(map) || map.isInUse)
}
