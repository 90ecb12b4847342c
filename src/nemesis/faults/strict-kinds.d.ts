/**
 * Lets the compiler find a misspelled kind of fault in this repository: here, all kinds of a client
 * look like `own`, and only `toKind` turns a string into a kind. This file is not in the published
 * package.
 */
import './list.ts';

declare module './list.ts' {
  interface OwnKinds {
    readonly name: 'own';
  }
}
