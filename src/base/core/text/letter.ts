/** The letter for a zero-based index: A, B, C, D. */
export const letterOf = (index: number): string => String.fromCharCode(65 + index)
