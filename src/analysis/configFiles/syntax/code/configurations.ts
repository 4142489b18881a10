// Puts together the configurations that source code builds from several maps. For example:
//
//   common = {"acks": "all"}
//   config = {**common, "linger.ms": 5}
//   config.update(overrides)
//
// `common` is a base of `config`, so there is one configuration, with acks and linger.ms. `common` is not checked alone,
// because its settings may be valid only together with the others. Line 3 is a change whose result is not known. It can
// set any key, so both settings are marked as overridable. If a change names its key, that setting has no value at all.
//
// A variant here is not a scenario's. It is one way through the conditions in the code: a map with an `if` has one list
// of settings with that branch, and one without.

import { groupBy } from '../../../../base/core/groupBy.ts'
import { memoize } from '../../../../base/core/memoize.ts'
import { functionAround, functionName } from './blocks.ts'
import { BEFORE_ALL_CODE, type CodeMap, type MapBase, type MapChange, type MapEntry } from './codeMap.ts'
import { markAsOverridable, markAsUnknown, splitIntoVariants } from './variants.ts'

export type CodeConfiguration = {
  readonly map: CodeMap
  /** One list of settings for each way through the map's conditions. */
  readonly variants: readonly (readonly MapEntry[])[]
  /** The changes with an unknown result, also those of the maps that it takes over. */
  readonly changes: readonly MapChange[]
  /** The file shows that a client gets the map. */
  readonly isFinal: boolean
}

/** The entries of each map that look like settings. A map without any is left out. */
type SettingsByMap = ReadonlyMap<CodeMap, readonly MapEntry[]>

/** A setting with the offset at which it enters a map. For one of the map's own, that is its `start`. */
type PlacedEntry = MapEntry & { readonly at: number }

/** A base whose map was found, and the offset at which it is taken over. */
type ResolvedBase = { readonly map: CodeMap; readonly at: number }

const MAX_BASES = 4
const MAX_BASE_DEPTH = 3
/** Matches `KafkaProducer<K, V>(`, `Admin.create(` or Rust's `create::<`. */
const NEW_CLIENT =
  /\b(?![a-z])\w*(Producer|Consumer|AdminClient)(Factory|Builder)?(<.*>|\[.*\])?(\(| = ClientConfig)|Admin(Client)?\.create\(|create::</

/** Returns a configuration for each map with settings, unless it is only a part of others. */
export function findCodeConfigurations(allMaps: readonly CodeMap[], settingsByMap: SettingsByMap): CodeConfiguration[] {
  const merger = new MapMerger(settingsByMap)
  // Merging the variants also fills `takenOverMaps`, so the filter at the end must come after it.
  const finalMaps = merger.findMapsOfClients(allMaps)
  const configurations = [...settingsByMap.keys()].map((map) => ({
    map,
    variants: merger.mergeVariants(map),
    changes: merger.listChangesWithBases(map),
    isFinal: finalMaps.has(map),
  }))
  return configurations.filter(({ map }) => map.isInUse || !merger.takenOverMaps.has(map))
}

/** Combines each map with its bases, and remembers which maps have served as a base. */
class MapMerger {
  /** The maps that were merged into others so far. */
  readonly takenOverMaps = new Set<CodeMap>()
  private readonly mapsByFunctionName: ReadonlyMap<string | undefined, CodeMap[]>
  private readonly variantsByMap = new Map<CodeMap, MapEntry[][]>()

  constructor(settingsByMap: SettingsByMap) {
    this.mapsByFunctionName = groupBy(settingsByMap.keys(), ({ block }) => {
      const functionBlock = functionAround(block)
      return functionBlock && functionName(functionBlock)
    })
    for (const [map, settings] of settingsByMap) this.variantsByMap.set(map, splitIntoVariants(settings))
  }

  /** Returns the maps that a client gets, either directly or as the base of a map without unknown changes. */
  findMapsOfClients(allMaps: readonly CodeMap[]): Set<CodeMap> {
    const directMaps = allMaps.filter(({ isInUse, head }) => isInUse || NEW_CLIENT.test(head))
    const mapsOfClients = new Set(directMaps)
    for (const map of directMaps) {
      if (this.listUnknownChanges(map).length > 0) continue
      for (const base of map.bases) {
        const baseMap = this.findMapOfBase(base)
        if (baseMap) mapsOfClients.add(baseMap)
      }
    }
    return mapsOfClients
  }

  /** Returns each variant of a map with the settings that it takes over. */
  mergeVariants(map: CodeMap): MapEntry[][] {
    const variants = this.variantsByMap.get(map) ?? []
    return variants.map((settings) => this.mergeWithBases(map, settings, 0))
  }

  /** Returns the changes with an unknown result, of a map and of its direct bases. */
  listChangesWithBases(map: CodeMap): MapChange[] {
    const baseMaps = this.resolveBases(map).map((base) => base.map)
    return [map, ...baseMaps].flatMap((changedMap) => this.listUnknownChanges(changedMap))
  }

  /** Returns the map's own settings and those of its bases, in the order of the text. The last one with a key wins. */
  private mergeWithBases(map: CodeMap, ownSettings: readonly MapEntry[], depth: number): MapEntry[] {
    const inherited = depth < MAX_BASE_DEPTH ? this.listInherited(map, depth) : []
    const placedOwn = ownSettings.map((entry): PlacedEntry => ({ ...entry, at: entry.start }))
    const entries = [...inherited, ...placedOwn].sort((a, b) => a.at - b.at)

    const lastByKey = new Map(entries.map((entry) => [entry.key, entry]))
    const keptEntries = entries.filter((entry) => {
      const last = lastByKey.get(entry.key) ?? entry
      // A key that the checked map itself sets twice is kept, so that it gets a note.
      const isOwnRepeat = depth === 0 && isOwnEntry(entry) && isOwnEntry(last)
      return entry === last || isOwnRepeat
    })
    return keptEntries.map((entry) => applyLaterChanges(entry, this.listUnknownChanges(map)))
  }

  /** Returns the settings that a map takes over. Of a base with several variants, the first one counts. */
  private listInherited(map: CodeMap, depth: number): PlacedEntry[] {
    const inherited: PlacedEntry[] = []
    for (const base of this.resolveBases(map)) {
      this.takenOverMaps.add(base.map)
      const firstVariant = this.variantsByMap.get(base.map)?.[0] ?? []
      for (const entry of this.mergeWithBases(base.map, firstVariant, depth + 1))
        inherited.push({ ...entry, at: base.at })
    }
    return inherited
  }

  /** Returns the bases of a map whose own maps are found in this file. */
  private readonly resolveBases = memoize((map: CodeMap): ResolvedBase[] => {
    const bases: ResolvedBase[] = []
    for (const base of map.bases) {
      const baseMap = this.findMapOfBase(base)
      if (baseMap && baseMap !== map) bases.push({ map: baseMap, at: base.at })
    }
    return bases.slice(0, MAX_BASES)
  })

  /** Returns the map of a variable, or of a function of this file that has exactly one fitting map. */
  private findMapOfBase(base: MapBase): CodeMap | undefined {
    if ('map' in base) return base.map
    const mapsOfFunction = this.mapsByFunctionName.get(base.call) ?? []
    const candidates = base.isParameter ? mapsOfFunction.filter((map) => map.isParameter) : mapsOfFunction
    return candidates.length === 1 ? candidates[0] : undefined
  }

  /**
   * Returns the changes whose result the text does not show. `update(other)` is no such change if the file shows all
   * entries of its `source`. A change that `isBeforeUse`, such as `tune(map)`, counts only if a client gets the map.
   */
  private readonly listUnknownChanges = memoize((map: CodeMap): MapChange[] =>
    map.changes.filter(({ source, isBeforeUse }) => {
      if (isBeforeUse && !map.isInUse) return false
      return !source || !this.showsAllEntries(source)
    }),
  )

  /** Returns whether the file shows everything that a base adds to a map. */
  private showsAllEntries(base: MapBase): boolean {
    const baseMap = this.findMapOfBase(base)
    if (!baseMap || baseMap.entries.length === 0) return false
    // Each parameter has a change at `BEFORE_ALL_CODE`, which stands for its caller. That one is handled below.
    const isChangedByCode = baseMap.changes.some(({ at }) => at > BEFORE_ALL_CODE)
    if (isChangedByCode) return false
    // A parameter also has what its caller has put into it. For a call, only what the function adds matters.
    return !baseMap.isParameter || 'call' in base
  }
}

/** Returns whether the map sets the entry itself. An inherited entry has the offset at which its base is taken over. */
const isOwnEntry = ({ at, start }: PlacedEntry): boolean => at === start

/** Returns the entry without a value if a later change names its key, and as overridable if one can set any key. */
function applyLaterChanges(entry: PlacedEntry, changes: readonly MapChange[]): MapEntry {
  const laterChanges = changes.filter(({ at }) => at > entry.at)
  if (laterChanges.some(({ key }) => key === entry.key)) return markAsUnknown(entry)
  if (laterChanges.some(({ key }) => key === undefined)) return markAsOverridable(entry)
  return entry
}
