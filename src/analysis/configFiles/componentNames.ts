// The names of the clients and servers that a configuration file can be for.

import { withArticle } from '../../base/core/text/grammar.ts'
import type { ConfigComponent } from '../../base/kafka/verdicts/types.ts'

/** The names of the components within a sentence. */
export const componentNames: { readonly [component in ConfigComponent]: string } = {
  producer: 'producer',
  consumer: 'consumer',
  admin: 'admin client',
  broker: 'broker',
  topic: 'topic',
  'old-producer': 'Scala producer',
  'old-consumer': 'Scala consumer',
}

/** Returns words such as "a producer" or "an admin client". */
export const componentWithArticle = (component: ConfigComponent): string => withArticle(componentNames[component])
