import { describe, expect, test } from 'vitest';
import type { Link } from '../../base/network.ts';
import { Random } from '../../base/random.ts';
import { SimNetwork } from './network.ts';
import { VirtualTime } from './virtual-time.ts';

const LINK: Link = { from: 1, to: 2, carries: 'requests' };
const MESSAGES = 2000;

interface Arrival {
  readonly message: number;
  readonly atMs: number;
}

/** Sends one message per millisecond, and returns when each arrived. */
function send(
  seed: number,
  during: (network: SimNetwork, message: number) => void = () => {},
): readonly Arrival[] {
  const virtualTime = new VirtualTime();
  const network = new SimNetwork(virtualTime, new Random(seed));
  const arrivals: Arrival[] = [];
  for (let message = 0; message < MESSAGES; message++) {
    during(network, message);
    network.sendMessage(1, 2, 'requests', () => {
      arrivals.push({ message, atMs: virtualTime.nowNs() / 1e6 });
    });
    virtualTime.advance(1e6);
  }
  virtualTime.advance(1e9);
  return arrivals;
}

function withoutSecondCopies(arrivals: readonly Arrival[]): readonly Arrival[] {
  const seen = new Set<number>();
  return arrivals.filter(({ message }) => !seen.has(message) && seen.add(message));
}

describe('the simulated network', () => {
  test('treats each message according to the seed and its number on the link, regardless of other links', () => {
    expect(send(1)).toEqual(send(1));
    expect(send(1)).not.toEqual(send(2));
    const busy = send(1, (network) => network.sendMessage(2, 1, 'requests', () => {}));
    expect(busy).toEqual(send(1));
  });

  test('loses a few messages and duplicates a few', () => {
    const arrivals = send(1);
    const arrived = new Set(arrivals.map(({ message }) => message));
    expect(MESSAGES - arrived.size).toBeGreaterThan(0);
    expect(MESSAGES - arrived.size).toBeLessThan(20);
    expect(arrivals.length - arrived.size).toBeGreaterThan(0);
    expect(arrivals.length - arrived.size).toBeLessThan(20);
  });

  test('can deliver the second copy of a message more than a second later', () => {
    const loss = { dropPercent: 0, duplicatePercent: 50, reorderMs: 0 };
    const delays = send(1, (network) => network.disturb([LINK], loss)).map(
      ({ message, atMs }) => atMs - message,
    );
    expect(Math.max(...delays)).toBeGreaterThan(1000);
    expect(Math.max(...delays)).toBeLessThan(1600);
  });

  test('delivers held messages at once and in order when the link is released', () => {
    const arrivals = send(1, (network, message) => {
      if (message === 100) network.hold([LINK]);
      if (message === 500) network.release([LINK]);
    });
    const held = withoutSecondCopies(arrivals).filter(
      ({ message }) => message >= 100 && message < 500,
    );
    expect(held.every(({ atMs }) => atMs === 500)).toBe(true);
    expect(held.length).toBeGreaterThan(380);
    const order = held.map(({ message }) => message);
    expect(order).toEqual([...order].sort((a, b) => a - b));
  });

  test('ends a hold or a block after a part of the jitter, unless a new one begins meanwhile', () => {
    const firstAfter = (end: (network: SimNetwork) => void, seed: number) =>
      send(seed, (network, message) => {
        if (message === 0) network.hold([LINK]);
        if (message === 500) end(network);
      })[0]?.atMs ?? Infinity;
    const lags = [1, 2, 3, 4, 5].map((seed) =>
      firstAfter((network) => network.release([LINK], 300), seed),
    );
    expect(lags.every((atMs) => atMs >= 500 && atMs <= 800)).toBe(true);
    expect(new Set(lags).size).toBe(lags.length);
    const heldAgain = (network: SimNetwork) => {
      network.release([LINK], 300);
      network.hold([LINK]);
    };
    expect(firstAfter(heldAgain, 1)).toBe(Infinity);
    const blocked = send(1, (network, message) => {
      if (message === 0) network.block([LINK]);
      if (message === 500) network.unblock([LINK], 300);
    });
    expect(blocked[0]?.message).toBeGreaterThanOrEqual(500);
    expect(blocked[0]?.message).toBeLessThanOrEqual(800);
  });

  test('delays messages by the latency and a part of the jitter', () => {
    const arrivals = send(1, (network) => network.slow([LINK], 100, 50));
    const firsts = withoutSecondCopies(arrivals);
    const delays = firsts.map(({ message, atMs }) => atMs - message);
    expect(Math.min(...delays)).toBeGreaterThanOrEqual(100);
    expect(Math.min(...delays)).toBeLessThan(105);
    expect(Math.max(...delays)).toBeGreaterThan(145);
    expect(Math.max(...delays)).toBeLessThan(191);
  });

  test('loses and duplicates the requested share of messages', () => {
    const loss = { dropPercent: 20, duplicatePercent: 10, reorderMs: 0 };
    const arrivals = send(1, (network) => network.disturb([LINK], loss));
    const arrived = new Set(arrivals.map(({ message }) => message));
    expect(1 - arrived.size / MESSAGES).toBeCloseTo(0.2, 1);
    expect((arrivals.length - arrived.size) / MESSAGES).toBeCloseTo(0.1, 1);
  });

  describe('messages that wait', () => {
    /** Sends a vote and an entry before and after `end`, and returns them as they arrive. */
    function sendAround(begin: (network: SimNetwork) => void, end: (network: SimNetwork) => void) {
      const virtualTime = new VirtualTime();
      const network = new SimNetwork(virtualTime, new Random(1));
      const arrived: string[] = [];
      const sendBoth = (round: number) => {
        for (const type of ['vote', 'entry']) {
          network.sendInOrder(1, 2, 'requests', '', () => arrived.push(`${type} ${round}`), type);
        }
        virtualTime.advance(100e6);
        arrived.push('later');
      };
      begin(network);
      sendBoth(1);
      end(network);
      sendBoth(2);
      return arrived.join(', ');
    }
    const holdVotes = (network: SimNetwork) => network.holdType([LINK], 'vote');

    test('are overtaken by other types, until they are released or all is healed', () => {
      const expected = 'entry 1, later, vote 1, vote 2, entry 2, later';
      expect(sendAround(holdVotes, (network) => network.releaseType([LINK], 'vote'))).toBe(
        expected,
      );
      expect(sendAround(holdVotes, (network) => network.heal())).toBe(expected);
    });

    test('are lost if their link is cut when they are released', () => {
      const cut = (network: SimNetwork) => {
        network.block([LINK]);
        network.releaseType([LINK], 'vote');
      };
      expect(sendAround(holdVotes, cut)).toBe('entry 1, later, later');
    });

    test('for a new connection keep their order', () => {
      const reconnect = (network: SimNetwork) => network.reconnect(1, 2, 120);
      expect(sendAround(reconnect, () => {})).toBe(
        'later, vote 1, entry 1, vote 2, entry 2, later',
      );
    });
  });

  describe('sendInOrder', () => {
    /** Sends one message per millisecond, on two connections in turn. */
    function sendInOrder(seed: number, during: (network: SimNetwork, message: number) => void) {
      const virtualTime = new VirtualTime();
      const network = new SimNetwork(virtualTime, new Random(seed));
      const arrivals: (Arrival & { readonly connection: string })[] = [];
      for (let message = 0; message < MESSAGES; message++) {
        during(network, message);
        const connection = message % 2 === 0 ? 'even' : 'odd';
        network.sendInOrder(1, 2, 'requests', connection, () => {
          arrivals.push({ message, connection, atMs: virtualTime.nowNs() / 1e6 });
        });
        virtualTime.advance(1e6);
      }
      virtualTime.advance(1e9);
      return arrivals;
    }
    const ofEach = (arrivals: ReturnType<typeof sendInOrder>) =>
      ['even', 'odd'].map((name) => arrivals.filter(({ connection }) => connection === name));

    test('loses nothing, and keeps the order of each connection, also after a hold', () => {
      const arrivals = sendInOrder(1, (network, message) => {
        if (message === 500) network.hold([LINK]);
        if (message === 1000) network.release([LINK], 400);
      });
      const [even, odd] = ofEach(arrivals);
      expect(even?.map(({ message }) => message)).toEqual(
        Array.from({ length: MESSAGES / 2 }, (_, i) => 2 * i),
      );
      expect(odd?.map(({ message }) => message)).toEqual(
        Array.from({ length: MESSAGES / 2 }, (_, i) => 2 * i + 1),
      );
    });

    test('after a fault, each connection comes back at a time of its own, and a new one works at once', () => {
      const firstAfter = (seed: number) => {
        let fresh = Infinity;
        const arrivals = sendInOrder(seed, (network, message) => {
          if (message === 500) network.block([LINK]);
          if (message !== 1000) return;
          network.unblock([LINK], 400);
          network.sendInOrder(1, 2, 'requests', 'fresh', () => {
            fresh = 0;
          });
        });
        const back = ofEach(arrivals).map(
          (each) => (each.find(({ message }) => message > 500)?.message ?? 0) - 1000,
        );
        return [fresh, ...back];
      };
      for (let seed = 0; seed < 10; seed++) {
        const [fresh, even = 0, odd = 0] = firstAfter(seed);
        expect(fresh).toBe(0);
        expect(Math.min(even, odd)).toBeGreaterThanOrEqual(0);
        expect(Math.max(even, odd)).toBeLessThanOrEqual(402);
        expect(Math.abs(even - odd)).toBeGreaterThan(1);
      }
    });

    test('a lossy link loses messages, and lets them overtake each other', () => {
      const loss = { dropPercent: 20, duplicatePercent: 0, reorderMs: 20 };
      const arrivals = sendInOrder(1, (network) => network.disturb([LINK], loss));
      expect(arrivals.length / MESSAGES).toBeCloseTo(0.8, 1);
      const isOvertaken = arrivals.some(
        (each, i) => each.message < (arrivals[i - 1]?.message ?? 0),
      );
      expect(isOvertaken).toBe(true);
    });
  });
});
