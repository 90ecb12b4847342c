import real from 'node:crypto';
import type { Random } from '../../../../../base/random.ts';
import { createRefusal, restrictModule } from './refusals.ts';
import { type Callback, type Sandbox, withCode } from './sandbox.ts';

/** Keys and many signatures use random numbers that we cannot replace. */
const PURE =
  /^(create(Hash|Hmac|Cipheriv|Decipheriv|SecretKey)|hash|getHashes|timingSafeEqual|(pbkdf2|scrypt|hkdf)Sync)$/;

type Bytes = ArrayBufferView | ArrayBuffer;

/** `Math.random`, with all 53 bits. */
export function drawFraction(random: Random): number {
  return (random.int(2 ** 26) * 2 ** 27 + random.int(2 ** 27)) / 2 ** 53;
}

/** The module `node:crypto`, with random numbers from the seed. */
export function createCrypto(sandbox: Sandbox, random: Random): { webcrypto: object } {
  const randomFillSync = <T extends Bytes>(target: T, offset = 0, size?: number): T => {
    const unit = 'BYTES_PER_ELEMENT' in target ? Number(target.BYTES_PER_ELEMENT) : 1;
    const end = size === undefined ? undefined : (offset + size) * unit;
    const bytes = viewBytes(target).subarray(offset * unit, end);
    for (let n = 0; n < bytes.length; n++) bytes[n] = random.int(256);
    return target;
  };
  const randomBytes = (size: number) => randomFillSync(Buffer.alloc(size));
  const randomInt = (first: number, second?: number) => {
    const [min, max] = second === undefined ? [0, first] : [first, second];
    if (Number.isSafeInteger(min) && Number.isSafeInteger(max) && min < max) {
      return random.between(min, max - 1);
    }
    throw withCode('ERR_OUT_OF_RANGE', new RangeError(`There is no integer in [${min}, ${max})`));
  };
  const randomUUID = () => {
    const hex = randomBytes(16).toString('hex');
    const variant = '89ab'[random.int(4)];
    return hex.replace(/^(.{8})(.{4}).(.{3}).(.{3})/, `$1-$2-4$3-${variant}$4-`);
  };
  const getRandomValues = (target: Bytes) => randomFillSync(target);
  const digest = async (algorithm: string | { name: string }, data: Bytes) => {
    const name = typeof algorithm === 'string' ? algorithm : algorithm.name;
    return new Uint8Array(real.createHash(name).update(viewBytes(data)).digest()).buffer;
  };
  const subtle = new Proxy(
    { digest },
    {
      get: (known, key) =>
        key in known || !(key in real.subtle)
          ? Reflect.get(known, key)
          : createRefusal(sandbox, `crypto.subtle.${String(key)}`),
    },
  );
  const web = { getRandomValues, randomUUID, subtle };
  const functions = {
    randomFillSync,
    randomFill: withCallback(sandbox, randomFillSync),
    randomBytes: withCallback(sandbox, randomBytes),
    randomInt: withCallback(sandbox, randomInt),
    pbkdf2: withCallback(sandbox, real.pbkdf2Sync),
    scrypt: withCallback(sandbox, real.scryptSync),
  };
  return { ...restrictModule(sandbox, 'crypto', real, PURE), ...functions, ...web, webcrypto: web };
}

/** Lets a synchronous function take a callback as its last argument. */
export function withCallback({ loop }: Sandbox, compute: (...args: never[]) => unknown): Callback {
  return (...args) => {
    const callback = args.at(-1);
    if (typeof callback !== 'function') return Reflect.apply(compute, undefined, args);
    loop.setImmediate(() => {
      let result: unknown;
      try {
        result = Reflect.apply(compute, undefined, args.slice(0, -1));
      } catch (error) {
        return callback(error);
      }
      callback(null, result);
    });
    return undefined;
  };
}

function viewBytes(data: Bytes): Uint8Array {
  return ArrayBuffer.isView(data)
    ? new Uint8Array(data.buffer, data.byteOffset, data.byteLength)
    : new Uint8Array(data);
}
