// Compares outputs with a release's surface.json. Both test runners use it, so it asserts with Node's own functions.

import assert from 'node:assert/strict'

export function typeOf(value): string {
  if (value === null) return 'null'
  return Array.isArray(value) ? 'array' : typeof value
}

export const assertIncludes = (found, wanted): void =>
  assert.deepEqual({ missing: wanted.filter((each) => !found.includes(each)) }, { missing: [] })

/** Each path of a JSON value with its type, such as `.variants[].digest:number`. */
export function pathsOf(value, path = ''): string[] {
  const children = typeof value === 'object' && value ? Object.entries(value) : []
  return [
    `${path}:${typeOf(value)}`,
    ...children.flatMap(([key, child]) => pathsOf(child, Array.isArray(value) ? `${path}[]` : `${path}.${key}`)),
  ]
}

/** `value` without the keys that its objects have gained since `recorded`. */
export function withoutNewKeys(value, recorded) {
  if (Array.isArray(value)) return value.map((item, index) => withoutNewKeys(item, recorded?.[index]))
  if (typeOf(value) !== 'object' || typeOf(recorded) !== 'object') return value
  const kept = Object.keys(recorded).filter((key) => key in value)
  return Object.fromEntries(kept.map((key) => [key, withoutNewKeys(value[key], recorded[key])]))
}

/**
 * A type is a JSON type, `a|b`, the name of a shape, a list `x[]` or a map `x{}`. In a shape, `key?` and `key+` are
 * optional. Returns the keys that occur, as `shape.key+`.
 */
function assertType(shapes, type: string, value, path: string): string[] {
  const container = { '[]': 'array', '{}': 'object' }[type.slice(-2)]
  const allowed = container ?? (type in shapes ? 'object' : type)
  assert(allowed.split('|').includes(typeOf(value)), `${path} must be ${allowed}, but is ${typeOf(value)}`)
  if (container)
    return Object.keys(value).flatMap((key) => assertType(shapes, type.slice(0, -2), value[key], `${path}.${key}`))
  return Object.entries(shapes[type] ?? {}).flatMap(([declared, fieldType]) => {
    const [key] = declared.split(/[?+]$/)
    if (key !== declared && value[key] === undefined) return []
    return [`${type}.${declared}`, ...assertType(shapes, fieldType, value[key], `${path}.${key}`)]
  })
}

/** Checks the data that a recorded call returns now. Returns the keys of shapes that occur in it. */
export function assertData({ shapes }, { keys, json, type, rows }, data): string[] {
  if (rows)
    assertIncludes(
      data.failures.map(({ id }) => id),
      rows,
    )
  if (keys) assertIncludes(pathsOf(data), keys)
  if (json) assert.deepEqual(withoutNewKeys(data, json), json)
  return type ? assertType(shapes, type, data, type) : []
}

/** Like `assertData`, for a command. */
export function assertOutput(surface, call, { code, stdout, stderr }): string[] {
  assert([call.exit].flat().includes(code), `The exit code was ${call.exit}, and is ${code}. ${stderr}`)
  if (call.matches) assert.match(stdout, new RegExp(call.matches))
  if (call.complains) assert(stderr.includes(call.complains), `stderr does not name ${call.complains}. ${stderr}`)
  if (call.header) {
    const wanted = call.header.split(',')
    const columns = stdout.trimStart().split(/\r?\n/)[0].split(',')
    assert.deepEqual(
      columns.filter((column) => wanted.includes(column)),
      wanted,
    )
  }
  return call.keys || call.json || call.type ? assertData(surface, call, JSON.parse(stdout)) : []
}

/** test/browser/compat.spec.ts runs these calls. */
export const needsBuiltPage = ({ serves, writes, args }): boolean => Boolean(serves || writes) || args.includes('html')
