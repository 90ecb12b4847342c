import type { ProgramExit } from '../../machine.ts';
import { DISK_OPERATIONS, type DiskAnswer, type DiskCall, NO_BYTES } from '../disk/disk-call.ts';
import type { Errno } from '../disk/errno.ts';
import { copyBytes, type SharedMemory } from './shared-memory.ts';

/** The clocks of a node at a moment. */
export interface ClockReadings {
  /** True time since the start of the simulation. */
  readonly nowNs: number;
  readonly monotonicNs: number;
  /** How much the monotonic clock advances in a nanosecond. */
  readonly rate: number;
  readonly wallMinusMonotonicMs: number;
}

/** How a program starts. */
export interface ProgramStart {
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /** For its random numbers. */
  readonly seed: number;
}

/** The answer to a disk call, with the ticket of its request. */
export interface TicketedAnswer extends DiskAnswer {
  readonly ticket: number;
}

/** The ticket of a disk call for which the program waits. */
export const BLOCKING = 0;

/** An instruction from the simulator to a node's thread. */
export type Instruction =
  | { readonly kind: 'start'; readonly program: ProgramStart }
  | { readonly kind: 'continue'; readonly answer: TicketedAnswer | null }
  | { readonly kind: 'stop' };

export const CONTINUE: Instruction = { kind: 'continue', answer: null };

/** Why the thread of a node gives the turn back. */
export type ThreadRequest =
  | {
      readonly kind: 'wait';
      /** On the node's monotonic clock, or Infinity. */
      readonly deadlineNs: number;
      /** Also when a disk call completes in the background. */
      readonly wakesOnInput: boolean;
    }
  /** Unless it is `BLOCKING`, the program continues at once, and a later wait gets the answer. */
  | { readonly kind: 'disk'; readonly call: DiskCall; readonly ticket: number }
  /** Makes room for more output. The program continues at once. */
  | { readonly kind: 'flush' }
  /** The next instruction is `stop`. */
  | { readonly kind: 'ended'; readonly exit: ProgramExit }
  /** The program was stopped, as instructed. */
  | { readonly kind: 'stopped' };

/** The fields at the beginning of each message. */
const KIND = 0;
const NOW = 1;
/** How much input or output comes with it. */
const STREAM_BYTES = 2;
const MONOTONIC = 3;
const RATE = 4;
const WALL_MINUS_MONOTONIC = 5;
const DEADLINE = 3;
const WAKES_ON_INPUT = 4;
const TEXT_BYTES = 6;
const TICKET = 15;

const INSTRUCTIONS = { start: 0, continue: 1, 'continue with an answer': 2, stop: 3 } as const;
const REQUESTS = { wait: 0, disk: 1, flush: 2, ended: 3, stopped: 4 } as const;

export function writeInstruction(
  memory: SharedMemory,
  instruction: Instruction,
  clocks: ClockReadings,
  inputBytes: number,
): void {
  const { numbers } = memory;
  numbers[KIND] = INSTRUCTIONS[instruction.kind];
  numbers[NOW] = clocks.nowNs;
  numbers[STREAM_BYTES] = inputBytes;
  numbers[MONOTONIC] = clocks.monotonicNs;
  numbers[RATE] = clocks.rate;
  numbers[WALL_MINUS_MONOTONIC] = clocks.wallMinusMonotonicMs;
  if (instruction.kind === 'start') writeText(memory, JSON.stringify(instruction.program));
  if (instruction.kind !== 'continue' || instruction.answer === null) return;
  numbers[KIND] = INSTRUCTIONS['continue with an answer'];
  numbers[TICKET] = instruction.answer.ticket;
  writeAnswer(memory, instruction.answer);
}

export function readInstruction(memory: SharedMemory): Instruction {
  switch (memory.numbers[KIND]) {
    case INSTRUCTIONS.start:
      return { kind: 'start', program: JSON.parse(readText(memory)) };
    case INSTRUCTIONS.stop:
      return { kind: 'stop' };
    case INSTRUCTIONS['continue with an answer']:
      return { kind: 'continue', answer: readAnswer(memory) };
    default:
      return CONTINUE;
  }
}

export function readClocks({ numbers }: SharedMemory): ClockReadings {
  return {
    nowNs: numbers[NOW] ?? 0,
    monotonicNs: numbers[MONOTONIC] ?? 0,
    rate: numbers[RATE] ?? 1,
    wallMinusMonotonicMs: numbers[WALL_MINUS_MONOTONIC] ?? 0,
  };
}

/**
 * Puts a program's request into the memory that its thread shares with the simulator.
 *
 * @param nowNs the true time at which the program gives up its turn
 */
export function writeRequest(
  memory: SharedMemory,
  request: ThreadRequest,
  nowNs: number,
  outputBytes: number,
): void {
  const { numbers } = memory;
  numbers[KIND] = REQUESTS[request.kind];
  numbers[NOW] = nowNs;
  numbers[STREAM_BYTES] = outputBytes;
  if (request.kind === 'wait') {
    numbers[DEADLINE] = request.deadlineNs;
    numbers[WAKES_ON_INPUT] = request.wakesOnInput ? 1 : 0;
  } else if (request.kind === 'disk') {
    numbers[TICKET] = request.ticket;
    writeCall(memory, request.call);
  } else if (request.kind === 'ended') writeText(memory, JSON.stringify(request.exit));
}

export function readRequest(memory: SharedMemory): ThreadRequest {
  const { numbers } = memory;
  switch (numbers[KIND]) {
    case REQUESTS.wait:
      return {
        kind: 'wait',
        deadlineNs: numbers[DEADLINE] ?? 0,
        wakesOnInput: numbers[WAKES_ON_INPUT] === 1,
      };
    case REQUESTS.disk:
      return { kind: 'disk', call: readCall(memory), ticket: numbers[TICKET] ?? BLOCKING };
    case REQUESTS.flush:
      return { kind: 'flush' };
    case REQUESTS.ended:
      return { kind: 'ended', exit: JSON.parse(readText(memory)) };
    default:
      return { kind: 'stopped' };
  }
}

export function readNowNs({ numbers }: SharedMemory): number {
  return numbers[NOW] ?? 0;
}

/** How much input or output came with a message. */
export function readStreamBytes({ numbers }: SharedMemory): number {
  return numbers[STREAM_BYTES] ?? 0;
}

function writeText(memory: SharedMemory, text: string): void {
  const bytes = Buffer.from(text).subarray(0, memory.bytes.length);
  memory.bytes.set(bytes);
  memory.numbers[TEXT_BYTES] = bytes.length;
}

function readText({ bytes, numbers }: SharedMemory): string {
  return Buffer.from(bytes.slice(0, numbers[TEXT_BYTES])).toString();
}

/** The first field of a disk call or its answer, after the common fields. */
const DISK = 6;

function writeCall({ numbers, bytes }: SharedMemory, call: DiskCall): void {
  numbers[DISK] = DISK_OPERATIONS.indexOf(call.operation);
  numbers[DISK + 1] = call.node;
  numbers[DISK + 2] = call.toNode;
  numbers[DISK + 3] = call.position;
  numbers[DISK + 4] = call.length;
  numbers[DISK + 5] = call.path.length;
  numbers[DISK + 6] = call.bytes.length;
  numbers[DISK + 7] = call.cursor;
  if (call.path.length > 0) bytes.set(call.path);
  if (call.bytes.length > 0) bytes.set(call.bytes, call.path.length);
}

/** Its paths and data are copies. */
function readCall({ numbers, bytes }: SharedMemory): DiskCall {
  const pathBytes = numbers[DISK + 5] ?? 0;
  return {
    operation: DISK_OPERATIONS[numbers[DISK] ?? 0] ?? 'stat',
    node: numbers[DISK + 1] ?? 0,
    toNode: numbers[DISK + 2] ?? 0,
    position: numbers[DISK + 3] ?? 0,
    length: numbers[DISK + 4] ?? 0,
    cursor: numbers[DISK + 7] ?? 0,
    path: copyBytes(bytes, 0, pathBytes),
    bytes: copyBytes(bytes, pathBytes, numbers[DISK + 6] ?? 0),
  };
}

function writeAnswer({ numbers, bytes }: SharedMemory, answer: DiskAnswer): void {
  numbers[DISK] = answer.errno;
  numbers[DISK + 1] = answer.node;
  numbers[DISK + 2] = answer.isFolder ? 1 : 0;
  numbers[DISK + 3] = answer.size;
  numbers[DISK + 4] = answer.links;
  numbers[DISK + 5] = answer.modifiedMs;
  numbers[DISK + 6] = answer.length;
  numbers[DISK + 7] = answer.bytes.length;
  if (answer.bytes.length > 0) bytes.set(answer.bytes);
}

/** Its data is valid until the next message. */
function readAnswer({ numbers, bytes }: SharedMemory): TicketedAnswer {
  return {
    ticket: numbers[TICKET] ?? BLOCKING,
    errno: (numbers[DISK] ?? 0) as Errno,
    node: numbers[DISK + 1] ?? 0,
    isFolder: numbers[DISK + 2] === 1,
    size: numbers[DISK + 3] ?? 0,
    links: numbers[DISK + 4] ?? 0,
    modifiedMs: numbers[DISK + 5] ?? 0,
    length: numbers[DISK + 6] ?? 0,
    bytes: numbers[DISK + 7] === 0 ? NO_BYTES : bytes.subarray(0, numbers[DISK + 7]),
  };
}
