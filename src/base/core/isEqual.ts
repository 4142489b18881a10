// Compares data by its content, and ignores the order of keys. Most layers may import no package, so they get it here.

export { dequal as isEqual } from 'dequal'
