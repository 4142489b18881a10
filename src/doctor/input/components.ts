// Decides which component each setting of a file belongs to.

import { formatList, withArticle } from '../../core/text/grammar.ts'
import type { ConfigComponent } from '../../kafka/verdicts/types.ts'
import { hasKey, intendedKey } from './keys.ts'
import type { AddNote, Pair } from './pair.ts'

/** The settings of one component, with duplicates. */
export type Group = { readonly component: ConfigComponent; readonly pairs: readonly Pair[] }

/** In the order of preference. */
const CLIENTS = ['producer', 'admin', 'consumer'] as const
const CURRENT = [...CLIENTS, 'topic', 'broker'] as const
const SCALA = ['old-producer', 'old-consumer'] as const
/** One key of another component is a mistake, not a second configuration. */
const MIN_OWN_KEYS = 2

const keysIn = (pairs: readonly Pair[]): string[] => [...new Set(pairs.map(({ key }) => key))]

function guessComponent(pairs: readonly Pair[], among: readonly ConfigComponent[] = CURRENT): ConfigComponent {
  const keys = keysIn(pairs).flatMap((key) => intendedKey(key) ?? [])
  if (!keys.includes('bootstrap.servers')) {
    if (keys.includes('metadata.broker.list') || keys.includes('producer.type')) return 'old-producer'
    if (keys.includes('zookeeper.connect') && keys.includes('group.id')) return 'old-consumer'
    const scala = SCALA.find((each) => keys.every((key) => hasKey(each, key)))
    const own = keys.filter((key) => !CURRENT.some((each) => hasKey(each, key)))
    if (scala && own.length >= MIN_OWN_KEYS) return scala
  }
  const hint = pairs.findLast((pair) => pair.hint)?.hint
  const scores = among.map((each) => keys.filter((key) => hasKey(each, key)).length + (each === hint ? 0.5 : 0))
  return among[scores.indexOf(Math.max(...scores))]
}

/** The keys that only one component has. The admin client has hardly any, and is left out. */
function ownersOf(pairs: readonly Pair[]): Map<string, ConfigComponent> {
  return new Map(
    keysIn(pairs).flatMap((key) => {
      const owners = CURRENT.filter((each) => each !== 'admin' && hasKey(each, key))
      return owners.length === 1 ? [[key, owners[0]] as const] : []
    }),
  )
}

/** Gives each pair to all components that have its key, or else to the first. */
function share(pairs: readonly Pair[], components: readonly ConfigComponent[]): Group[] {
  const takers = new Map(
    keysIn(pairs).map((key) => {
      const intended = intendedKey(key) ?? key
      const knowing = components.filter((each) => hasKey(each, intended))
      return [key, knowing.length > 0 ? knowing : components.slice(0, 1)]
    }),
  )
  return components.map((component) => ({
    component,
    pairs: pairs.filter((pair) =>
      pair.component && pair.component !== 'clients'
        ? pair.component === component
        : takers.get(pair.key)?.includes(component),
    ),
  }))
}

/** Cuts joined files apart, at a repeated key or a gap. Undefined if the components' keys are mixed. */
function cut(pairs: readonly Pair[], components: readonly ConfigComponent[]): Group[] | undefined {
  const owners = ownersOf(pairs)
  const ownerAt = pairs.map(({ key }) => owners.get(key))
  const starts = [0]
  for (let i = 1; i < components.length; i++) {
    const from = ownerAt.lastIndexOf(components[i - 1]) + 1
    const to = ownerAt.indexOf(components[i])
    if (from > to) return undefined
    const seen = new Set<string>()
    let start = starts[i - 1]
    const startsFile = (at: number) => seen.has(pairs[at].key) || pairs[at].line > pairs[at - 1].line + 1
    while (start < from || (start < to && !startsFile(start))) seen.add(pairs[start++].key)
    starts.push(start)
  }
  return components.map((component, i) => ({ component, pairs: pairs.slice(starts[i], starts[i + 1]) }))
}

function groupUnnamed(pairs: readonly Pair[], note: AddNote): Group[] {
  const component = guessComponent(pairs)
  const owners = [...ownersOf(pairs).values()]
  // Each file of a client has its own address.
  const needed = pairs.filter(({ key }) => key === 'bootstrap.servers').length > 1 ? 1 : MIN_OWN_KEYS
  const components = [...new Set(owners)].filter((each) => owners.filter((o) => o === each).length >= needed)
  if (components.length < 2 || component.startsWith('old-')) return [{ component, pairs }]
  const areFiles = keysIn(pairs).length < pairs.length || components.includes('broker')
  const groups = (areFiles && cut(pairs, components)) || share(pairs, components)
  const says = `These settings are for ${formatList(components.map(withArticle))}. Each is checked separately.`
  note(groups[1].pairs[0].line, says)
  return groups
}

function groupNamed(pairs: readonly Pair[], wanted: ConfigComponent | undefined): Group[] {
  const components = new Set(
    pairs.flatMap(({ component }) => (!component || component === 'clients' ? [] : [component])),
  )
  const common = pairs.filter(({ component }) => component === 'clients')
  const needed = common.length > 0 ? [...ownersOf(common).values(), wanted] : []
  for (const client of CLIENTS) if (needed.includes(client)) components.add(client)
  return share(pairs, components.size > 0 ? [...components] : [guessComponent(pairs, CLIENTS)])
}

/** Splits the pairs of one scope by component. The settings of all clients also give a group for `wanted`. */
export function groupsOf(pairs: readonly Pair[], wanted: ConfigComponent | undefined, note: AddNote): Group[] {
  const named = pairs.filter(({ component }) => component)
  const unnamed = pairs.filter(({ component }) => !component)
  return [
    ...(named.length > 0 ? groupNamed(named, wanted) : []),
    ...(unnamed.length > 0 ? groupUnnamed(unnamed, note) : []),
  ]
}
