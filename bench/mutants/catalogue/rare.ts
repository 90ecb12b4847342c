/**
 * The bugs by which methods are compared. Every method finds the others with its first seeds, so
 * they measure nothing. Each of these took more than ten seeds when the list was made. Keep it when
 * a method gets better: figures are comparable only for the same list.
 */
export const RARE: readonly string[] = [
  ...['A5', 'A8', 'A14', 'B9', 'B12', 'B14', 'B15', 'C4', 'C6', 'C8', 'C8b', 'C10', 'C15'],
  ...['D4', 'D10b', 'F7'],
];
