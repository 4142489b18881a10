// The sentences for the start and the end of a fault.

import { formatMillis } from '../../../core/text/duration.ts'
import { formatList } from '../../../core/text/grammar.ts'
import { fieldOf, kindOf, type Trace, timeOfRow } from '../../../core/trace/trace.ts'
import type { Word } from '../../../core/trace/words.ts'
import { subjectAt, wordAt } from '../../../results/names.ts'
import * as kind from '../trace/events.ts'
import { peerOf } from './peers.ts'

const faultStartTexts: { readonly [what in Word]?: string } = {
  'black hole': 'becomes a black hole: every packet to it and from it is lost',
  refuse: 'closes its port: it answers every SYN with RST',
  stop: 'stops: its open connections are reset, and it answers every SYN with RST',
  pause: 'pauses: its kernel still accepts connections, and nothing is answered',
  mute: 'falls mute: it accepts connections and requests, and answers nothing',
  stall: 'stalls: TCP comes up, and TLS or SASL never ends',
  'cut link': 'loses its link: packets on it are lost',
  unreachable: 'becomes unreachable: an attempt fails by an ICMP error, or for want of an answer to ARP',
  'backlog full': 'has a full backlog: its kernel ignores every SYN',
  'slow link': 'gets a slow link: packets on it take longer',
  'lose message': 'is about to lose one message on its link',
  'forget connections': 'has its open connections forgotten: what is sent on them is reset, or lost',
  'take over': 'takes over as the leader',
  'no leader': 'gives its partitions up: they have no leader',
  'answer error': 'answers every PRODUCE with an error',
}

export function describeFaultStart(trace: Trace, row: number): string {
  const what = wordAt(trace, row, 1)
  const until = fieldOf(trace, row, 2)
  const does =
    what === 'mute' ? `${faultStartTexts.mute}${responsiveApisText(trace, row)}` : (faultStartTexts[what] ?? what)
  const ends = Number.isFinite(until) && until > timeOfRow(trace, row) ? `, until ${formatMillis(until)}` : ''
  return `${peerOf(trace, row)} ${does}${ends}.`
}

/**
 * Lists the APIs that an unresponsive broker still responded to during the fault. It may be stuck on some APIs only.
 */
function responsiveApisText(trace: Trace, fault: number): string {
  const { host } = subjectAt(trace, fault)
  const answered = new Set<Word>()
  const until = fieldOf(trace, fault, 2)
  for (let row = fault + 1; row < trace.rows && timeOfRow(trace, row) < until; row++) {
    if (kindOf(trace, row) !== kind.REACHED || subjectAt(trace, row).host !== host) continue
    if (wordAt(trace, row, 2) === 'answers') answered.add(wordAt(trace, row, 0))
  }
  return answered.size > 0 ? ` but ${formatList([...answered])}` : ''
}

const faultEndTexts: { readonly [what in Word]?: string } = {
  'black hole': 'packets get through',
  refuse: 'its port is open',
  stop: 'it runs',
  pause: 'it goes on',
  mute: 'it answers',
  stall: 'it ends its handshakes',
  'cut link': 'its link is back',
  unreachable: 'it can be reached',
  'backlog full': 'there is room in its backlog',
  'slow link': 'its link is as fast as before',
  'lose message': 'messages get through',
  'no leader': 'its partitions have a leader again',
  'answer error': 'it answers PRODUCE without an error',
}

export function describeFaultEnd(trace: Trace, row: number): string {
  const what = wordAt(trace, row, 1)
  return `${peerOf(trace, row)} is well again: ${faultEndTexts[what] ?? `${what} ends`}.`
}
