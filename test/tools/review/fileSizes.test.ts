// What a deployment tells about the sizes that nobody has stated, and the names that a .NET client gets its changes under.

import { readdirSync, readFileSync } from 'node:fs'
import { appliedOf } from '../../../src/analysis/results/applied.ts'
import { partOf } from '../../../src/base/scenario/labs.ts'
import { decode, encode } from '../../../src/base/scenario/link/link.ts'
import { failoverOf } from '../../../src/labs/failover/scenario/types.ts'
import { assumedIdsOf } from '../../../src/tools/review/assumedSizes.ts'
import { exampleOf, withFiles } from '../../../src/tools/review/example.ts'
import { withConfigurations } from '../../../src/tools/review/labs/failover/configurations.ts'
import { proposedIn, withProposal } from '../../../src/tools/review/proposal.ts'
import '../../support/smallReview.ts'
import '../../support/propertySeed.ts'
import { expect, test } from 'vitest'

const paste = (files, given = exampleOf(partOf('failover', 'review'))) =>
  withFiles(given, files, withConfigurations).system
const filesIn = (folder) =>
  readdirSync(`test/tools/review/files/${folder}`).map((name) => ({
    name,
    text: readFileSync(`test/tools/review/files/${folder}/${name}`, 'utf8'),
  }))

test('Compose is assumed to have 1 zone, and no more consumers than partitions, unless the user has stated them', () => {
  const system = paste(filesIn('python-compose'))
  expect(failoverOf(system)).toMatchObject({ zones: 1, partitions: 3, consumers: 3 })
  expect(assumedIdsOf(system)).toEqual(expect.arrayContaining(['zones', 'consumers']))
  expect(failoverOf(paste(filesIn('python-compose'), partOf('failover', 'review').usualSystem))).toMatchObject({
    zones: 3,
    consumers: 6,
  })
})

test.each([
  ['[aws_subnet.a.id, aws_subnet.b.id, aws_subnet.c.id]', 3, false],
  ['[\r\n  "subnet-1", # a, b\r\n  aws_subnet.all[1].id,\r\n]', 2, false],
  ['[for n, s in aws_subnet.all : s.id]', 3, true],
  ['module.vpc.private_subnets', 3, true],
])('the subnets %j of MSK give %i zones, assumed: %s', (list, zones, isAssumed) => {
  const system = paste(
    filesIn('dotnet-msk').map(({ name, text }) => ({ name, text: text.replace(/\[aws_subnet.*/, list) })),
  )
  expect([failoverOf(system).zones, assumedIdsOf(system).includes('zones')]).toEqual([zones, isAssumed])
})

const CODE = 'var config = new ProducerConfig\n{\n  BootstrapServers = "a:9092",\n  MessageTimeoutMs = 45000,\n};'

test.each([
  [filesIn('dotnet-msk'), ['"MessageTimeoutMs": 90000,', '"Acks": "All",']],
  [[{ name: 'Program.cs', text: CODE }], ['MessageTimeoutMs = 90000,', 'Acks = Acks.All,']],
])('a change for .NET has the names of its file %#', (files, lines) => {
  const proposal = [
    { id: 'delivery.timeout.ms', value: 90_000 },
    { id: 'acks', value: 'all' },
  ]
  const { system, steps } = proposedIn(withProposal(decode(encode(paste(files))).scenario, 0, proposal), 0)
  expect(appliedOf(system, steps)[0].lines.slice(1)).toEqual(lines)
})
