const known = new Map<string, string>();

/**
 * A colour from tokens.css by its name, or grey. It depends on whether the page is light or dark.
 */
export function color(name: string): string {
  let value = known.get(name);
  if (value === undefined) {
    const style = getComputedStyle(document.documentElement);
    value = (style.getPropertyValue(`--${name}`) || style.getPropertyValue('--muted')).trim();
    known.set(name, value);
  }
  return value;
}

/** The colour of a node's line. Colours repeat after seven nodes. */
export function nodeColor(i: number): string {
  return color(`node-${(i % 7) + 1}`);
}

/** Calls `redraw` when the system changes between light and dark mode. */
export function onThemeChange(redraw: () => void): void {
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => {
    known.clear();
    redraw();
  });
}
