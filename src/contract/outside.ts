import { isIP } from 'node:net';

/** An entry of `outside` in `splitbrain.yaml`: something beyond the run that it may reach. */
export interface AllowedAddress {
  /** A name in lower case, an IP address, or a range of IPv4 addresses such as `10.0.0.0/8`. */
  readonly host: string;
  /** Null for every port. */
  readonly port: number | null;
}

/** A connection that left a run, or tried to. No fault applies to it. */
export interface OutsideConnection {
  /** The service that opened it. Null for the user's client. */
  readonly from: string | null;
  /** As `host:port`, or only a name if its lookup was refused. */
  readonly address: string;
  /** Why splitbrain refused it. Missing if it was let through. */
  readonly refusal?: 'not listed' | 'own copy' | 'internal network' | 'no address';
}

const NAME = /^(?![\d.]+$)[a-z\d_]([a-z\d_.-]*[a-z\d])?$/;

/**
 * Parses `host`, `host:port`, `[::1]:port` or `10.0.0.0/8:port`. Null if the text is none of them.
 */
export function parseAllowedAddress(text: string): AllowedAddress | null {
  const [, inBrackets, plain, digits] = /^(?:\[(.+)\]|([^:]+))(?::(\d{1,5}))?$/.exec(text) ?? [];
  const host = (inBrackets ?? plain ?? '').toLowerCase();
  const port = digits === undefined ? null : Number(digits);
  const [, base = '', bits] = /^(.+)\/(\d{1,2})$/.exec(host) ?? [];
  const isHost = isIP(host) !== 0 || NAME.test(host) || (isIP(base) === 4 && Number(bits) <= 32);
  return isHost && (port === null || (port >= 1 && port <= 65_535)) ? { host, port } : null;
}
