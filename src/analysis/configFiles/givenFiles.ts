// Finds a file that another one names, such as an `env_file`, among the files that the user has given.

/** Without `.` and `..`, and with slashes. */
function normalized(path: string): string {
  const names: string[] = []
  for (const name of path.split(/[/\\]/))
    if (name === '..' && names.length > 0 && names.at(-1) !== '..') names.pop()
    else if (name !== '.') names.push(name)
  return names.join('/')
}

/** Whether `path` is the file that the file `from` names as `reference`. A reference starts at the folder of `from`. */
export const isReferenceTo = (path: string, from: string, reference: string): boolean =>
  normalized(path) === normalized(reference.startsWith('/') ? reference : `${from}/../${reference}`)
