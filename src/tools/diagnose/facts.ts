// How far a client has come, as a text can show it. Each fact implies those before it.

const facts = ['response', 'login', 'coordinator', 'work'] as const

export type ClientFact = (typeof facts)[number]

/** They follow "shows that". */
export const factWords: { readonly [fact in ClientFact]: string } = {
  response: 'a broker has responded',
  login: 'a client has authenticated',
  coordinator: 'a consumer knows its coordinator',
  work: 'a client has already worked with a broker',
}

export const implies = (shown: ClientFact | undefined, needed: ClientFact | undefined): boolean =>
  shown !== undefined && needed !== undefined && facts.indexOf(shown) >= facts.indexOf(needed)
