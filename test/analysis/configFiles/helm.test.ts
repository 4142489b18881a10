// What the values of a Helm chart say about the cluster.

import { expect, test } from 'vitest'
import { documentOf } from '../../../src/analysis/configFiles/deployment/document.ts'
import { helmParts } from '../../../src/analysis/configFiles/deployment/helm.ts'

/** Returns the deployment of the first chart in values such as `kafka.broker.replicaCount=2 kraft.enabled=true`. */
function readDeployment(values: string) {
  const leaves = values.split(' ').map((setting, index) => {
    const [key, value] = setting.split('=')
    const names = key.split('.')
    return { path: names.slice(0, -1), name: names.at(-1), value, line: index + 1 }
  })
  return helmParts(documentOf(leaves))[0].deployment
}

// biome-ignore format: one line a case
test.each([
  ['controllers are brokers too', 'controller.replicaCount=5', 5, 'file'],
  ['pure controllers do not count', 'controller.replicaCount=5 controller.controllerOnly=true broker.replicaCount=2', 2, 'file'],
  ['there are no controllers without KRaft', 'kraft.enabled=false broker.replicaCount=2', 2, 'file'],
  ['the default of 3 controllers is a guess', 'broker.replicaCount=2', 5, 'guess'],
])('%s', (_, values, value, basis) => {
  expect(readDeployment(values).brokers).toMatchObject({ value, basis })
})

// biome-ignore format: one line a case
test.each([
  ['the chart of Kafka states its release', 'name=kafka appVersion=3.9', '3.9'],
  ['the version of another chart is no release', 'name=shop appVersion=3.9', undefined],
  ['a tag below cp-kafka is a version of Confluent Platform', 'cp-kafka.imageTag=7.9', '3.9'],
  ['a tag below another subchart is no release', 'kafka.imageTag=7.9', undefined],
  ['a Debian tag of the subchart is that of Bitnami', 'kafka.image.tag=3.9-debian-12-r0', '3.9'],
  ['a Debian tag beside controllers is that of Bitnami', 'image.tag=3.9-debian-12-r0 controller.replicaCount=3', '3.9'],
  ['a Debian tag alone can be of any image', 'image.tag=3.9-debian-12-r0', undefined],
  ['an image from a variable has no release', `image=\${IMAGE}`, undefined],
])('%s', (_, values, release) => {
  expect(readDeployment(values).kafka?.value).toBe(release)
})

const withZooKeeper = {
  layout: undefined,
  defaults: [{ key: 'zookeeper.connect', value: 'host:2181', source: 'The chart', hidden: true }],
}
const withKRaft = { layout: { controllers: 3, combinedNodes: true }, defaults: [] }

// biome-ignore format: one line a case
test.each([
  ['the chart connects the brokers to its ZooKeeper', 'zookeeper.enabled=true', withZooKeeper],
  ['it connects them to an external one', 'externalZookeeper.servers=a', withZooKeeper],
  ['it needs ZooKeeper without KRaft', 'kraft.enabled=false', withZooKeeper],
  ['KRaft wins if both are enabled', 'zookeeper.enabled=true kraft.enabled=true', withKRaft],
])('%s', (_, values, expected) => {
  const { layout, defaults } = readDeployment(`controller.replicaCount=3 ${values}`)
  expect({ layout, defaults }).toEqual(expected)
})
