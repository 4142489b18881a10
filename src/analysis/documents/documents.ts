// The documents that have an entry, in the order of their labs.

import type { KafkaDocument } from './document.ts'
import { kafka1555 } from './kafka1555.ts'
import { kip19 } from './kip19.ts'
import { kip601 } from './kip601.ts'
import { kip1236 } from './kip1236.ts'

export const documents: readonly KafkaDocument[] = [kip601, kip19, kip1236, kafka1555]
