import { evaluate } from './values.ts'

// Finds the constants of a source file, so that a setting which names one has its value.

const ASSIGNMENT =
  /^(.{0,100}?)\b([A-Za-z_]\w{0,80})(?: ?: ?[\w&']{1,12})? *(\+?=|:=)(?![=>]) *(.{1,120}?);? *(?:(?:\/\/|#).*)?\r?$/gm
const DECLARES = /\b(final|const|val|readonly)\b[^(]*$/

/** Returns a function that gives the value of an expression with constants. A name counts only if it is assigned once. */
export function constantsIn(text: string): (expression: string) => string | undefined {
  const literals = new Map<string, string | undefined>()
  for (const [, before, name, , expression] of text.matchAll(ASSIGNMENT)) {
    if (/^\s*(\/\/|\/?\*|#)/.test(before)) continue
    const isConstant = DECLARES.test(before) || (before === '' && name === name.toUpperCase())
    // An expression that ends in a comma is the default of a parameter, and has no value here.
    const value = isConstant && !literals.has(name) ? evaluate(expression) : undefined
    literals.set(name, value && (/^\d+$/.test(value) ? value : JSON.stringify(value)))
  }
  return (expression) => {
    const replaced = expression.replace(/(?<![\w.${])[A-Za-z_]\w*/g, (name) => literals.get(name) ?? name)
    return replaced === expression ? undefined : evaluate(replaced)
  }
}
