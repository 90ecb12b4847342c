import type { Json } from '../../../../checker/core/history/event.ts';

/** Settings as environment variables, for compose files and for clients that are commands. */
export function toEnvironment(
  settings: Readonly<Record<string, Json>>,
): Readonly<Record<string, string>> {
  return Object.fromEntries(
    Object.entries(settings).map(([name, value]) => [
      `SPLITBRAIN_SET_${name.toUpperCase().replaceAll(/\W/g, '_')}`,
      String(value),
    ]),
  );
}
