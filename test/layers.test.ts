// The linter checks the imports between layers. This also checks those between the folders of a layer.

import { readdirSync, readFileSync } from 'node:fs'
import { posix } from 'node:path'
import { expect, test } from 'vitest'

const inLayer = (layer, folders) => folders.split(' ').map((folder) => `${layer}/${folder}`)

const order = [
  ...inLayer('base', 'core kafka scenario talk runs'),
  'simulation',
  ...inLayer(
    'analysis',
    'results trials causes answer advice export sweep choose configFiles learn present documents talk workers',
  ),
  ...inLayer('drawing', 'timeline svg machine cluster messages steps image chart htmlFile'),
  ...['app', 'labs/shared', 'labs', 'tools', 'entry'],
]

const levelOf = (file) => order.findIndex((folder) => file.startsWith(`${folder}/`))

const isSharedCodeOfTool = (file) => /^tools\/\w+\/(?!labs\/)/.test(file)

const files = readdirSync('src', { recursive: true })
  .map((file) => file.replaceAll('\\', '/'))
  .filter((file) => /\.tsx?$/.test(file))
const imports = files.flatMap((file) =>
  [...readFileSync(`src/${file}`, 'utf8').matchAll(/(?:from |import[ (]|module )'(\.[^']+)'/g)].map(([, path]) => [
    file,
    posix.join(file, '..', path),
  ]),
)

test('each file is in a listed folder', () => expect(files.filter((file) => levelOf(file) < 0)).toEqual([]))

test('no import runs upward', () => expect(imports.filter(([from, to]) => levelOf(to) > levelOf(from))).toEqual([]))

test('the core imports only base, and only the code of labs and the entry points import it', () => {
  const layerOf = (file) => (/^tools\/\w+\/labs\//.test(file) ? 'labs' : file.split('/')[0])
  const layers = imports.map((pair) => pair.map(layerOf)).filter(([from, to]) => from !== to)
  expect(new Set(layers.filter((pair) => pair.includes('simulation')).map((pair) => pair.join(' ')))).toEqual(
    new Set(['simulation base', 'labs simulation', 'entry simulation']),
  )
})

test('only the entry points import the tools', () => {
  const importers = imports.filter(([, to]) => to.startsWith('tools/')).map(([from]) => from.split('/')[0])
  expect(new Set(importers)).toEqual(new Set(['tools', 'entry']))
})

test('a tool imports a lab only in its parts for the labs', () => {
  expect(imports.filter(([from, to]) => isSharedCodeOfTool(from) && /^(tools\/\w+\/)?labs\//.test(to))).toEqual([])
})

test('only the entry points and the lists of the tools import the list of labs', () => {
  const isList = (file) => /^(labs|tools)\/[^/]+$/.test(file)
  const importers = imports.filter(([from, to]) => isList(to) && !isList(from)).map(([from]) => from.split('/')[0])
  expect(new Set(importers)).toEqual(new Set(['entry']))
})

test('no 2 exported types of shared code have the same name', () => {
  const names = files
    .filter((file) => levelOf(file) <= order.indexOf('labs/shared') || isSharedCodeOfTool(file))
    .flatMap(
      (file) => readFileSync(`src/${file}`, 'utf8').match(/(?<=^export (type|class|abstract class) )\w+/gm) ?? [],
    )
  expect(names.filter((name, index) => names.indexOf(name) < index)).toEqual([])
})
