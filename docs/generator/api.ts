import { relative } from 'node:path';
import ts from 'typescript';
import { packageFolder } from '../../src/base/package-folder.ts';
import {
  isInternal,
  listMembers,
  listParents,
  listUsedTypes,
  renderDeclaration,
} from './declarations.ts';
import { code, joinBlocks, makeAnchors, renderPage } from './markdown.ts';
import type { Declared, Source } from './source.ts';

/** What each entry point is for. */
const INTRODUCTIONS: Readonly<Record<string, string>> = {
  splitbrain: 'The chaos suite as a library. See [Run from TypeScript](../run-from-typescript.md).',
  'splitbrain/checker':
    'The checker. It runs wherever JavaScript does. See [Check in TypeScript](../check-in-typescript.md).',
  'splitbrain/checker/formats':
    'Readers for [history file formats](history-format.md). They need Node.',
  'splitbrain/checker/vitest':
    'Matchers for [vitest](../check-in-typescript.md#assert-with-vitest).',
  'splitbrain/checker/workers':
    'The checker on several threads, for hard histories. It needs Node.',
  'splitbrain/workloads':
    'Types for the clients of your own `System`. See [Run from TypeScript](../run-from-typescript.md#choose-a-workload).',
};

const KINDS: readonly (readonly [string, (node: ts.Node) => boolean])[] = [
  ['Functions', ts.isFunctionDeclaration],
  ['Classes', ts.isClassDeclaration],
  ['Constants', ts.isVariableDeclaration],
  ['Types', (node) => ts.isInterfaceDeclaration(node) || ts.isTypeAliasDeclaration(node)],
];

const OTHER_TYPES = 'types.md';

/** The pages that describe declarations, and the links between them. */
export class Api {
  readonly #source: Source;
  readonly #exports: ReadonlyMap<string, readonly Declared[]>;
  readonly #others: readonly Declared[];
  readonly #links = new Map<ts.Declaration, string>();
  /** A member that several declarations share is described in only one of them. */
  readonly #owners = new Map<ts.Declaration, Declared>();

  /** @param stored the types of files and of `--json`, which are described even if not exported */
  constructor(source: Source, stored: readonly Declared[]) {
    this.#source = source;
    this.#exports = new Map(
      [...source.listExports()].map(([entry, exports]) => [
        entry,
        KINDS.flatMap(([, isKind]) => exports.filter(({ node }) => isKind(node))),
      ]),
    );
    for (const [entry, exports] of this.#exports) this.#addLinks(formatFileName(entry), exports);
    // A Map also iterates over the entries that the loop adds.
    const roots = [...stored, ...[...this.#exports.values()].flat()];
    const reached = new Map(roots.map((root) => [root.node, root]));
    for (const node of reached.keys()) {
      if (isInternal(node)) continue;
      for (const used of listUsedTypes(source, node)) reached.set(used.node, used);
    }
    this.#others = [...reached.values()]
      .filter(({ node }) => !this.#links.has(node) && !isInternal(node))
      .sort((a, b) => a.name.localeCompare(b.name, 'en'));
    this.#addLinks(OTHER_TYPES, this.#others);
    const described = [...[...this.#exports.values()].flat(), ...this.#others];
    for (const declared of described) {
      for (const member of listMembers(source, declared.node)) {
        const owner = this.#owners.get(member);
        const isCloser =
          owner === undefined ||
          member.parent === declared.node ||
          (this.#isComposedOf(declared, member.parent) &&
            !this.#isComposedOf(owner, member.parent));
        if (isCloser) this.#owners.set(member, declared);
      }
    }
  }

  /** A link to the description of a declaration, or the name and the file of an internal one. */
  link({ name, node }: Declared): string {
    const link = this.#links.get(node);
    if (link !== undefined) return `[${code(name)}](${link})`;
    return `${code(name)} (in ${code(relative(packageFolder(), node.getSourceFile().fileName))})`;
  }

  /** A link to the page of each entry point. */
  listEntryPoints(): string[] {
    return [...this.#exports.keys()].map((entry) => `[${code(entry)}](${formatFileName(entry)})`);
  }

  /** The pages by their file names. */
  renderPages(): Record<string, string> {
    const pages = [...this.#exports].map(([entry, exports]) => [
      formatFileName(entry),
      this.#renderEntryPoint(entry, exports),
    ]);
    const others = renderPage('Other types', [
      'These types appear in [files and in the output of `--json`](files.md), or in arguments that you write. The package does not export them, so their names may change. Other types are marked `@internal`: they keep working, and the declarations in the package describe them.',
      '## From A to Z',
      ...this.#others.map((other) => this.#render(other)),
    ]);
    return { ...Object.fromEntries(pages), [OTHER_TYPES]: others };
  }

  /** Whether an interface extends a part that has no description of its own, as `Cluster` does. */
  #isComposedOf({ node }: Declared, part: ts.Node): boolean {
    const parents = listParents(this.#source, node);
    return parents.some((parent) => parent === part && !this.#links.has(parent));
  }

  #addLinks(file: string, declared: readonly Declared[]): void {
    const anchors = makeAnchors(declared.map(({ name }) => name));
    for (const [i, { node }] of declared.entries()) {
      if (!this.#links.has(node)) this.#links.set(node, `${file}#${anchors[i]}`);
    }
  }

  #renderEntryPoint(entry: string, exports: readonly Declared[]): string {
    const introduction = INTRODUCTIONS[entry];
    if (introduction === undefined) throw new Error(`add ${entry} to INTRODUCTIONS`);
    const sections = KINDS.map(([title, isKind]) => ({
      title,
      declared: exports.filter(({ node }) => isKind(node)),
    })).filter(({ declared }) => declared.length > 0);
    return renderPage(`API of ${code(entry)}`, [
      introduction,
      sections.map(({ title, declared }) => `* ${title}: ${this.#linkAll(declared)}`).join('\n'),
      ...sections.flatMap(({ title, declared }) => [
        `## ${title}`,
        ...declared
          .filter(({ node }) => this.#links.get(node)?.startsWith(formatFileName(entry)))
          .map((type) => this.#render(type)),
      ]),
    ]);
  }

  #render(declared: Declared): string {
    const used = listUsedTypes(this.#source, declared.node).filter(({ node }) =>
      this.#links.has(node),
    );
    const links = used.length === 0 ? '' : `See ${this.#linkAll(used)}.`;
    const linkOwner = (member: ts.Declaration) => {
      const owner = this.#owners.get(member) ?? declared;
      return owner.node === declared.node ? null : this.link(owner);
    };
    return joinBlocks([renderDeclaration(this.#source, declared, linkOwner), links]);
  }

  #linkAll(declared: readonly Declared[]): string {
    return declared.map((type) => this.link(type)).join(', ');
  }
}

/** `splitbrain/checker/vitest` is described in `api-checker-vitest.md`. */
function formatFileName(entry: string): string {
  return `${entry.replace('splitbrain', 'api').replaceAll('/', '-')}.md`;
}
