// The list of labs, in the order of their tabs.

import { assert } from '../core/assert.ts'
import type { Component } from '../kafka/settings/types.ts'
import type { Lab } from '../scenario/lab.ts'
import type { Workload } from '../scenario/scenario.ts'
import { lab as client } from './client/lab.ts'
import { lab as requests } from './client/requests/lab.ts'
import { lab as failover } from './failover/lab.ts'
import { lab as groups } from './groups/lab.ts'
import { lab as quorum } from './quorum/lab.ts'
import { lab as replication } from './replication/lab.ts'

export const labs: readonly Lab[] = [client, requests, failover, quorum, replication, groups]

export const labNames: readonly string[] = labs.map(({ name }) => name)

export const workloadKinds: readonly string[] = labs.flatMap(({ workloads }) => Object.keys(workloads))

/** The lab of a scenario or a trace. */
export function labOf({ lab }: { readonly lab: string }): Lab {
  const found = labs.find(({ name }) => name === lab)
  assert(found !== undefined, `there is no lab ${lab}`)
  return found
}

const labOfWorkload = (kind: string): Lab | undefined => labs.find(({ workloads }) => Object.hasOwn(workloads, kind))

/** The lab that reads unchecked input: the one that has its workload, else the one that it names, else the first. */
export const labOfInput = (name: unknown, kind = ''): Lab =>
  labOfWorkload(kind) ?? labs.find((lab) => lab.name === name) ?? labs[0]

/** The component whose settings apply to a workload. */
export const componentOf = ({ kind }: Pick<Workload, 'kind'>): Component =>
  labOfWorkload(kind)?.workloads[kind] ?? 'producer'
