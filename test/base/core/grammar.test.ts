import { expect, test } from 'vitest'
import { capitalize, formatList, formatOrdinal, withArticle } from '../../../src/base/core/text/grammar.ts'

test('ordinals have the right suffix', () =>
  expect([1, 2, 3, 4, 10, 11, 12, 13, 21, 112].map(formatOrdinal).join(' ')).toBe(
    '1st 2nd 3rd 4th 10th 11th 12th 13th 21st 112th',
  ))

test('a leading plain word is capitalized', () =>
  expect(['broker 1 stops', 'stops', 'a SYN'].map(capitalize)).toEqual(['Broker 1 stops', 'Stops', 'A SYN']))

test.each(['n1 resigns', 'send() fails', 'linger.ms expires', 'acks=1', 'tcp_retries2', 'leastLoadedNode'])(
  '"%s" keeps its spelling',
  (text) => expect(capitalize(text)).toBe(text),
)

test('a list ends with its conjunction', () => expect(formatList(['a', 'b', 'c'], 'or')).toBe('a, b or c'))

test.each(['a TimeoutException', 'an IllegalStateException', 'a producer', 'an admin client'])(
  'the article of "%s" follows its first letter',
  (text) => expect(withArticle(text.replace(/^an? /, ''))).toBe(text),
)
