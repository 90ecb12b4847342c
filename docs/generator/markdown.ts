/** A page of the reference. Empty blocks are left out. */
export function renderPage(title: string, blocks: readonly string[]): string {
  const note = '<!-- Generated: see CONTRIBUTING.md. -->';
  return `${joinBlocks([`# ${title}`, note, ...blocks])}\n`;
}

export function joinBlocks(blocks: readonly string[]): string {
  return blocks.filter((block) => block !== '').join('\n\n');
}

/** Empty if there are no rows. */
export function renderTable(
  header: readonly string[],
  rows: readonly (readonly string[])[],
): string {
  if (rows.length === 0) return '';
  const line = (cells: readonly string[]) =>
    `| ${cells.map((cell) => oneLine(cell).replaceAll('|', '\\|')).join(' | ')} |`;
  return [line(header), `|${'---|'.repeat(header.length)}`, ...rows.map(line)].join('\n');
}

export function oneLine(text: string): string {
  return text.replaceAll(/\s+/g, ' ').trim();
}

export function code(text: string): string {
  return text.includes('`') ? `\`\` ${text} \`\`` : `\`${text}\``;
}

export function fence(language: string, text: string): string {
  return `\`\`\`${language}\n${text}\n\`\`\``;
}

/** The anchors that GitHub gives the headings of a page. It numbers repeated ones. */
export function makeAnchors(headings: readonly string[]): string[] {
  const counts = new Map<string, number>();
  return headings.map((heading) => {
    const anchor = heading
      .toLowerCase()
      .replaceAll(/[^\p{L}\p{N}_ -]/gu, '')
      .replaceAll(' ', '-');
    const count = counts.get(anchor) ?? 0;
    counts.set(anchor, count + 1);
    return count === 0 ? anchor : `${anchor}-${count}`;
  });
}

/**
 * Pairs each name that the code has with its description.
 *
 * @throws Error if a name has no description, or a description has no name
 */
export function matchDescriptions(
  subject: string,
  names: readonly string[],
  descriptions: Readonly<Record<string, string>>,
): [name: string, description: string][] {
  const missing = names.filter((name) => !(name in descriptions));
  const outdated = Object.keys(descriptions).filter((name) => !names.includes(name));
  const fix = `${subject}: in docs/generator/,`;
  if (missing.length > 0) throw new Error(`${fix} describe ${missing.join(', ')}`);
  if (outdated.length > 0) throw new Error(`${fix} remove ${outdated.join(', ')}`);
  return Object.entries(descriptions);
}
