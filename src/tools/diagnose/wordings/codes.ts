// The forms in which clients print an error code of the protocol.

/** A class as an error prints it: before a colon, at the end of a line, or with its arguments, as Python does. */
const asClassName = (name: string): RegExp =>
  new RegExp(
    `${name}(?:Exception|Error)?(?::|\\s*$)|(?<!(?:raise|new|class|return|=) [\\w.]*)${name}(?:Error)?\\(['")]`,
  )

/** The code and its class. The patterns leave out source code, such as `Errors.NOT_COORDINATOR` or `NotCoordinatorException.class`. */
export function namesOf(code: string): { readonly keyword: string; readonly pattern: RegExp }[] {
  const name = code.toLowerCase().replace(/(?:^|_)(.)/g, (_, letter: string) => letter.toUpperCase())
  return [
    { keyword: code, pattern: new RegExp(`(?:ERR_|(?<![.\\w]|case ))${code}\\b`) },
    { keyword: name, pattern: asClassName(name) },
  ]
}
