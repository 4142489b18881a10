// The nodes of a world: brokers, controllers or consumers.

import { memoizeByValue } from '../../core/memoize.ts'
import { type Field, type FieldSet, type Place, placeIn, refuse, type Schema, type ValuesOf } from '../fields/field.ts'
import { type ListOptions, list } from '../fields/lists.ts'
import { record } from '../fields/records.ts'
import { choice, count, flag, index, text } from '../fields/scalars.ts'
import { limits } from '../limits.ts'

export const memberships = ['left', 'joined'] as const

export const brokerFields = {
  bootstrap: flag({
    label: 'In bootstrap.servers',
    help: 'Whether the broker is listed in bootstrap.servers. At least one broker must be listed.',
    default: true,
    linkKey: 'boot',
    linkDefault: true,
  }),
  addresses: count({
    name: 'The number of addresses',
    label: 'Addresses',
    help: 'The number of addresses that the host name resolves to. The client tries them in the order of the DNS response.',
    min: 1,
    max: limits.addresses,
    range: [1, limits.addresses],
    default: 1,
    linkDefault: 1,
  }),
  membership: choice(memberships, {
    label: 'Membership',
    help: 'With "left", the client knows the broker, but the metadata no longer lists it. With "joined", the metadata lists the broker, but the client does not know it yet.',
    choices: [
      [undefined, 'in the cluster', 'The client knows this broker, and metadata responses list it.'],
      ['left', 'left the cluster', 'The client knows this broker from earlier metadata. Responses no longer list it.'],
      ['joined', 'newly joined', 'Metadata responses list this broker, but the client does not know it yet.'],
    ],
  }),
}

/** A lab adds its own fields by declaration merging. */
export interface NodeValues extends ValuesOf<typeof brokerFields> {
  readonly name: string
}

export type Node = Readonly<NodeValues>

export const namedNode = (name: string): Node => ({ name, bootstrap: true, addresses: 1 })

/** The n-th broker (1-based) with default values. */
export const defaultBrokerNode = (n: number): Node => namedNode(`broker ${n}`)

/** `fresh` gives the n-th node (1-based) with default values. */
export type NodesField = Field<readonly Node[]> & { readonly max: number; fresh(n: number): Node }

/** A file can give the number of nodes instead, up to `maxCount`. */
type NodeListOptions = ListOptions<Node, readonly Node[]> & { readonly maxCount?: number }

function nodeList(
  fresh: NodesField['fresh'],
  fieldsOf: (name: string) => FieldSet,
  options: NodeListOptions,
): NodesField {
  const { of, min = 1, max, maxCount = max } = options
  // Each caller declares all fields of a `Node`, which the type `FieldSet` cannot express.
  const nodeAt = memoizeByValue(
    (n: number) =>
      ({
        ...record(fieldsOf(fresh(n).name), { help: `One of the ${of}.` }),
        default: fresh(n),
      }) as unknown as Field<Node>,
  )
  const field = list(nodeAt, { help: `The ${of}, or their number.`, letter: 'n', min, ...options })
  const schema = (): Schema => ({ ...field.schema(), type: ['array', 'integer'], minimum: min, maximum: maxCount })
  return { ...field, schema, fresh, max }
}

/** Nodes whose names follow from their position. Saved files have a broker's fields for them too. */
export function numberedNodes(fresh: NodesField['fresh'], options: NodeListOptions, own?: FieldSet): NodesField {
  const fixed = (value: string | number | boolean): Field =>
    choice([value], { help: 'Not used in this lab.', default: value, linkDefault: value, mayBeMissing: true })
  const help = 'The name follows from the position in the list.'
  const schema = (): Schema => ({ enum: Array.from({ length: options.max }, (_, n) => fresh(n + 1).name) })
  return nodeList(
    fresh,
    (name) => ({ name: { ...fixed(name), help, schema }, bootstrap: fixed(true), addresses: fixed(1), ...own }),
    options,
  )
}

export const brokerList = (max: number): NodesField =>
  nodeList(
    defaultBrokerNode,
    (name) => ({
      name: text(limits.nameLength, { help: 'A unique name.', default: name, linkDefault: name }),
      ...brokerFields,
    }),
    { of: 'brokers', max, check: checkBrokers },
  )

/** Reports and repairs duplicate names and the lack of a bootstrap server. */
function checkBrokers(nodes: readonly Node[], place: Place): readonly Node[] {
  const hasNone = nodes.length > 0 && !nodes.some(({ bootstrap }) => bootstrap)
  if (hasNone)
    refuse(
      place,
      'No broker is in bootstrap.servers, so the client cannot connect.',
      'Make at least one broker a bootstrap server.',
    )
  return nodes.map((node, i) => {
    const isTaken = nodes.findIndex(({ name }) => name === node.name) < i
    if (isTaken)
      refuse(
        placeIn(place, `${i}.name`),
        `Another broker is already named "${node.name}".`,
        'Give each broker a unique name.',
      )
    return { ...node, ...(isTaken && { name: defaultBrokerNode(i + 1).name }), ...(hasNone && { bootstrap: true }) }
  })
}

/** The index of a broker that exists. */
export const brokerIndex = index({
  name: 'The broker',
  help: 'The index of the broker. The first broker is 0.',
  max: limits.brokers - 1,
  check(node, place) {
    const { length } = place.nodes ?? []
    const hint = length === 0 ? 'There are no brokers.' : `Use an index from 0 to ${length - 1}.`
    return node < length ? node : refuse(place, `Broker ${node + 1} (index ${node}) does not exist.`, hint)
  },
})
