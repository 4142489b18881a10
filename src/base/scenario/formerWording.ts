// Recognizes the titles and variant names that presets had before they were reworded. Old links and files contain them.

import { FNV_START, fnvText } from '../core/fnv.ts'

const hashOf = (text: string): string => fnvText(FNV_START, text).toString(36).slice(-4)

/**
 * Each row has a preset's link name, the hash of its title, and the hashes of its variant names in order. `-` skips a
 * variant that was named after its release. Add a row when you reword a preset. Hashes keep the first script small.
 */
const rows: readonly (readonly string[])[] = [
  'two-dead d9bq 6w1l iejw',
  'claim 4kra - 66tt 8xg1',
  'all-dead bioi',
  'leader 50qq',
  'tick mz1y dq5k zl70',
  'fail q0r2 hbit l6bn 8nrc 2zzo',
  'kernels bcsq 2f2m 1zc6 d7c3 0bkp',
  'syn vcu3 88x3 m0k7 1188 y3s1',
  'limits w1rh 7km1 bwia 3277 eagr',
  'dns gz7w',
  'tls 38nj',
  'stale v4bc',
  'backoff 2syd f5fy wv7c luhd',
  'rolling c326 zysk 0yp7 fvj4 6kfy',
  'draft sys1 orw9 p2cd 4dr5',
  'starve a1mt',
  'fan-out fetk',
  'reboot 7109 bmwe 0gln jfty dk4d',
  'mute xu1f',
  'boundary lmy0 mjop okdm',
  'late ybvu',
  'retries tqk6 4tss 0ql5 0bd1 9au0',
  'delivery jjma r43m oozf 6tko',
  'linger nxpj wnsl akk6 5s0d 4c24',
  'dead 8qyc',
  'refused 8usd - 89gz 94fi',
  'moves 3ftf y1wg 13vq inox',
  'close doji - - - svg3',
  'block pbz9 8n8v qbt1 xrq0',
  'class k1f1 yng7 vwfp 0z6w ggkv',
  'twice 9teo 4tss hlrn t6q4 cn2g',
  'memory oabr hhtk 85nw 90aj k1se',
  'call awzx',
  'admin r9g4 7q9v - gi65 mtvf',
  'enough pj0g q0c1 ua0e rtro igob',
  'enough jfrz',
  'two-dead 04he',
  'all-dead b3fs',
  'fail 4taz',
  'silent dy73',
  'limits 7mic',
  'syn d12r',
  'dns p5p1',
  'starve a167',
  'fan-out gnus',
  'unreachable kc93',
  'sweep-setup 1gzy',
  'delivery uqex',
  'kip1236 n9po njug f3pg kjjt lnzt',
  'kip1236p 62ot njug f3pg kjjt lnzt',
  'answer pjj0 bqnq vbjy j31y zjh6',
  'beacon 1x4c 8i29 d19b o8x8 lzqy',
  'first cvjh',
  'return 41oc',
  'cutoff qxu9',
  'edge hjct 88ze 5zwq vrrr 0ohz',
  'below sl6o weaa bccr',
  'asym f5id 56ms rntq qtsb',
  'pause 3k9b 5a3c ri5k 5azx 53kd',
  'resign sn1c',
  'oneway incw jboe h2ub ka97 vqou',
  'five 1193 suvz 25al evre',
  'five 8ojb',
  'churn 1zl8',
  'slow 74dm',
  'observer l2tf',
  'update 3ydr',
  'spin squu',
  'k1555-1 kwtx i5cn u3hq m1r0 qu9n',
  'k1555-1 odkc',
  'k1555-2 qw7k 61mt gvf2 qu9n',
  'k1555-31 sx73 tole e6x5',
  'k1555-32 4od6 tisc nyzg 6ibm 7wte',
  'lag-one ppsa tisc 6ibm sy9j',
  'k1555-r2 be4f qu9n 77px 7wte x836',
  'acks3 o4n5 m1r0 qu9n 4hja',
  'min-isr mtl6 qu9n 77px 7wte cufn',
  'min-only 3ohb nyzg gf2b a5id wq8s',
  'appended 47o8 7wte bovh cufn',
  'unclean ezqx jne2 ji2c u6px 1wff',
  'kip101 326u qu9n 7wte c4h3 4hja',
  'prefer 2n2h qu9n 7wte c4h3 4hja',
  'rejoin ia1p qu9n 7wte c4h3 4hja',
  'kip279 9kkr 4hja bovh cufn x836',
  'k7128 7lkf 4hja bovh cufn x836',
  'last-one 158y cmvj bovh 8260 js0n',
  'elr hp8k 7wte bovh xnx9 js0n',
  'crashes xrrw 7wte bovh js0n',
  'elr-max lqmc bovh js0n m1ka',
  'elr-max dot4',
  'unclean2 jahn gf2b a5id wq8s',
  'zombie dipl u3hq l43u bovh x836',
  'far-apart iziz',
  'broker-dies rsn0 3m6t a9ke',
  'zone-fails gkcr 3m6t a9ke',
  'broker-gc exzo',
  'truncates utaj',
  'sweep-isr 0wkl',
  'zone-cut 7yuz x6hl 2akg',
  'removed kvre',
  'zone-reads 784y',
  'not-leaving 3o37 29bk',
  'sweep-poll 841l',
  'break-send emkh',
].map((row) => row.split(' '))

/** The link name of the preset that once had this title. */
export function presetFormerlyTitled(title: string): string | undefined {
  const hash = hashOf(title)
  return rows.find((row) => row[1] === hash)?.[0]
}

/** The index of the preset's variant that once had this name. */
export const variantFormerlyNamed = (link: string, name: string): number | undefined =>
  rows
    .filter((row) => row[0] === link)
    .map((row) => row.slice(2).indexOf(hashOf(name)))
    .find((index) => index >= 0)
