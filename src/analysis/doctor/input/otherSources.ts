// Finds the signs that a configuration is completed by another file, which the check does not see.

import type { Syntax } from './context.ts'
import type { Source } from './pair.ts'

const SIGNS: { readonly [syntax in Syntax]?: RegExp } = {
  code: /^(?!\s*(\/\/|#|\*)).{0,200}?(\.load(Props|FromXML)?\(|\.build\w{0,10}Properties\(|\.putAll\(\w+\.\w+\(|\.Bind\(|new \w*Map<[\w, ]*>\((?!Map\.)\w+\.\w+\()/,
  hocon: /^\s*include\s/,
}

/** Spring Boot and Quarkus read such a file on top of the one without a profile. */
const PROFILE_FILE = /^application-[\w-]+\.(properties|ya?ml)$/

export function noteOtherSources({ text, options, note }: Source, syntax: Syntax): void {
  const sign = SIGNS[syntax]
  const line = sign ? text.split('\n').findIndex((each) => sign.test(each)) + 1 : 0
  if (line > 0) note(line, 'This line can add settings from elsewhere. The check uses their defaults.', 'elsewhere')
  else if (PROFILE_FILE.test(options.name ?? ''))
    note(1, 'The file without a profile can add settings. The check uses their defaults.', 'elsewhere')
}
