/** Error numbers of WASI preview 1. */
export const ERRNO = {
  success: 0,
  again: 6,
  badf: 8,
  exist: 20,
  inval: 28,
  io: 29,
  isdir: 31,
  noent: 44,
  nospc: 51,
  notdir: 54,
  notempty: 55,
  notsup: 58,
  perm: 63,
  spipe: 70,
  notcapable: 76,
} as const;

export type Errno = (typeof ERRNO)[keyof typeof ERRNO];

/**
 * Thrown when a call fails with this error. It is not an `Error`, because a stack trace takes
 * longer than the call.
 */
export class WasiError {
  readonly errno: Errno;

  constructor(errno: Errno) {
    this.errno = errno;
  }
}
