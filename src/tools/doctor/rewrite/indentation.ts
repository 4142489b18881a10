// The structure that the indentation of a text shows, for edits of its lines. Lines count from 1.

const isBlank = (line: string): boolean => /^\s*(#|\/\/|$)/.test(line)

/** The items of a YAML list may be as deep as its name, and are still inside it. */
const depthOf = (line: string): number => line.search(/\S/) + (/^\s*- /.test(line) ? 0.5 : 0)

/** The lines that open the maps and lists around a line, the innermost first. */
export function parentsOf(lines: readonly string[], number: number): number[] {
  const parents: number[] = []
  let depth = depthOf(lines[number - 1] ?? '')
  for (let index = number - 2; index >= 0 && depth > 0; index--) {
    if (isBlank(lines[index]) || depthOf(lines[index]) >= depth) continue
    depth = depthOf(lines[index])
    parents.push(index + 1)
  }
  return parents
}

/** The lines inside the map or list that a line opens, at any depth and without comments. */
export function childrenOf(lines: readonly string[], number: number): number[] {
  const children: number[] = []
  for (let index = number; index < lines.length; index++) {
    if (isBlank(lines[index])) continue
    if (depthOf(lines[index]) <= depthOf(lines[number - 1])) break
    children.push(index + 1)
  }
  return children
}

/** The line that opens the map or the document of a line, or 0. Spring also divides a properties file, with `#---`. */
export const mapStartOf = (lines: readonly string[], number: number): number =>
  Math.max(
    parentsOf(lines, number).at(0) ?? 0,
    lines.findLastIndex((line, index) => index < number && /^\s*([#!]---$|---(\s|$))/.test(line)) + 1,
  )
