/** More levels could exhaust the stack of functions that call themselves on each one. */
export const MAX_LEVELS = 100;
export const TOO_DEEP: string = `there are more than ${MAX_LEVELS} levels of values, which is the limit for YAML. Nest them less deeply.`;

/** How many values aliases may repeat. Otherwise, a few short lines could fill the memory. */
export const MAX_REPEATED = 100_000;

/** Parsing takes many times as much memory. The scenario of the longest run has about 10 MiB. */
export const MAX_FILE_MIB = 64;
