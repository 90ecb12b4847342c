/** More levels could exhaust the stack of functions that call themselves on each one. */
export const LEVELS_MAX = 100;
export const TOO_DEEP: string = `there are more than ${LEVELS_MAX} levels of values, which is the limit for YAML. Nest them less deeply.`;

/** How many values aliases may repeat. Otherwise, a few short lines could fill the memory. */
export const REPEATED_MAX = 100_000;

/** Parsing takes many times as much memory. The scenario of the longest run has about 10 MiB. */
export const FILE_MIB_MAX = 64;
