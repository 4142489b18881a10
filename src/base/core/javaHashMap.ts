// Reproduces the iteration order of Java's HashMap and HashSet with string keys, for the places where Kafka iterates
// over one.

/** Computes String.hashCode (h = 31 * h + char, wrapped to 32 bits), then spreads the bits as HashMap.hash does. */
export function spreadHash(text: string): number {
  let h = 0
  for (let i = 0; i < text.length; i++) h = (Math.imul(31, h) + text.charCodeAt(i)) | 0
  return h ^ (h >>> 16)
}

/**
 * A java.util.HashMap<String, V> whose keys are decimal node ids. It iterates by bucket, and in insertion order within
 * a bucket. The capacity starts at 16, doubles when the size exceeds 75% of it, and never shrinks. No bucket here grows
 * large enough to become a tree.
 */
export class JavaHashMap<V> {
  private readonly entries = new Map<number, V>()
  private capacity = 16
  /** The results of `keys()` and `keys(true)`, until a key is added or removed. */
  private orders: (readonly number[] | undefined)[] = []

  get size(): number {
    return this.entries.size
  }

  get(key: number): V | undefined {
    return this.entries.get(key)
  }

  has(key: number): boolean {
    return this.entries.has(key)
  }

  set(key: number, value: V): void {
    this.orders = []
    this.entries.set(key, value)
    if (this.entries.size > this.capacity * 0.75) this.capacity *= 2
  }

  delete(key: number): void {
    if (this.entries.delete(key)) this.orders = []
  }

  /** The keys in Java's iteration order. `newestFirst` reverses the order within each bucket. */
  keys(newestFirst = false): readonly number[] {
    const way = Number(newestFirst)
    this.orders[way] ??= this.byBucket(newestFirst)
    return this.orders[way]
  }

  private byBucket(newestFirst: boolean): number[] {
    const keys = [...this.entries.keys()]
    if (newestFirst) keys.reverse()
    if (keys.length < 2) return keys
    const mask = this.capacity - 1
    return keys.sort((a, b) => (spreadHash(String(a)) & mask) - (spreadHash(String(b)) & mask))
  }

  /** The values in the iteration order of their keys. */
  values(): V[] {
    return this.keys().map((key) => this.entries.get(key) as V)
  }
}
