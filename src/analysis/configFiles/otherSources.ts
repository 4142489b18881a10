// Finds the signs that a configuration is completed by another file, which the check does not see.

import type { Syntax } from './context.ts'
import type { Source } from './pair.ts'

/** In Kotlin, `+` joins the properties of Spring Boot with a map. */
const INCLUDES: { readonly [syntax in Syntax]?: RegExp } = {
  hocon: /^\s*include\s/,
  code: /\.build\w{5,8}Properties\(\w*\) \+ /,
}
/** Spring Boot and Quarkus read such a file on top of the one without a profile. */
export const PROFILE_FILE = /(^|[/\\])application-[\w-]+\.(properties|ya?ml)$/

export function noteOtherSources({ text, options, note }: Source, syntax: Syntax): void {
  const pattern = INCLUDES[syntax]
  const line = pattern ? text.split('\n').findIndex((each) => pattern.test(each)) + 1 : 0
  if (line > 0) note(line, 'This line can add settings from elsewhere. The check uses their defaults.', 'elsewhere')
  else if (PROFILE_FILE.test(options.name ?? ''))
    note(1, 'The file without a profile can add settings. The check uses their defaults.', 'elsewhere')
}
