/**
 * Freezes a message and everything in it. Simulated nodes share messages by reference, so none of
 * them may change one. An object that is already frozen is skipped, because all its parts were
 * frozen with it.
 */
export function deepFreeze<T>(value: T): T {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return value;
  // A million messages pass here: this loop allocates nothing.
  for (const name in value) deepFreeze(value[name]);
  return Object.freeze(value);
}
