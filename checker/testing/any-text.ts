import fc from 'fast-check';

/** Generates arbitrary Unicode strings that often contain the given `parts`. */
export function anyTextWith(...parts: readonly string[]): fc.Arbitrary<string> {
  // `fc.string({ unit: 'binary' })` gives the same characters, but takes a second to set up.
  const character = fc
    .oneof(fc.nat(0x3000), fc.nat(0x10ffff))
    .map((code) => String.fromCodePoint(code));
  return fc.array(fc.oneof(fc.constantFrom(...parts), character)).map((all) => all.join(''));
}
