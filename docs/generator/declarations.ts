import ts from 'typescript';
import { code, fence, joinBlocks, oneLine, renderTable } from './markdown.ts';
import { type Declared, listDescendants, type Source } from './source.ts';

const printer = ts.createPrinter({ removeComments: true });

/** The tag `@internal` keeps a type or a member out of the reference. It stays in the package. */
export function isInternal(node: ts.Node): boolean {
  return ts.getJSDocTags(node).some(({ tagName }) => tagName.text === 'internal');
}

/**
 * Renders a declaration with its doc comment and its members, below a heading of level 3.
 *
 * @param linkOwner the link to another declaration, if that one describes the member
 */
export function renderDeclaration(
  source: Source,
  { name, node }: Declared,
  linkOwner: (member: ts.Declaration) => string | null,
): string {
  const all = listMembers(source, node);
  const members = all
    .filter((member) => linkOwner(member) === null)
    .flatMap((member) => renderMember(source, member));
  const inherited = [...new Set(all.flatMap((member) => linkOwner(member) ?? []))].map((owner) => {
    const names = all
      .filter((member) => linkOwner(member) === owner)
      .map((member) => code(ts.getNameOfDeclaration(member)?.getText() ?? ''));
    return `As in ${owner}: ${names.join(', ')}.`;
  });
  return joinBlocks([
    `### ${code(name)}`,
    // Not `ts`: the tests of the package compile and run such blocks.
    ts.isInterfaceDeclaration(node) ? '' : fence('typescript', printSignature(source, node)),
    ...describe(node),
    renderTable(['member', 'meaning'], members),
    ...inherited,
  ]);
}

/** The product's types that appear in the rendering of a declaration. */
export function listUsedTypes(source: Source, node: ts.Declaration): Declared[] {
  const hasMembers = ts.isInterfaceDeclaration(node) || ts.isClassDeclaration(node);
  const types = (hasMembers ? listMembers(source, node) : [node]).flatMap(
    (declaration): ts.Node[] => {
      const { type } = declaration as ts.PropertyDeclaration;
      return [
        ...(ts.isFunctionLike(declaration) ? declaration.parameters : []),
        ...(type ? [type] : []),
      ];
    },
  );
  const symbols =
    evaluateUnion(source, node)?.map((type) => type.getSymbol()) ??
    types
      .flatMap(listDescendants)
      .filter(ts.isTypeReferenceNode)
      .map((reference) => source.checker.getSymbolAtLocation(reference.typeName));
  const targets = new Set(symbols.map((symbol) => symbol && source.resolve(symbol)));
  return [...targets].flatMap((target) => {
    if (target === undefined || target === node || ts.isTypeParameterDeclaration(target)) return [];
    const name = ts.getNameOfDeclaration(target)?.getText();
    return name && !target.getSourceFile().isDeclarationFile ? [{ name, node: target }] : [];
  });
}

/** The alternatives of an alias such as `(typeof NAMES)[number]`, whose text says nothing. */
function evaluateUnion({ checker }: Source, node: ts.Declaration): ts.Type[] | null {
  if (!ts.isTypeAliasDeclaration(node)) return null;
  if (!listDescendants(node.type).some(ts.isIndexedAccessTypeNode)) return null;
  const type = checker.getTypeAtLocation(node);
  if (!type.isUnion()) return null;
  // The compiler's order depends on which types it happened to see first.
  return type.types.toSorted((a, b) =>
    checker.typeToString(a).localeCompare(checker.typeToString(b), 'en'),
  );
}

/** The public members of an interface or a class, including inherited ones. */
export function listMembers({ checker }: Source, node: ts.Declaration): ts.Declaration[] {
  if (!ts.isInterfaceDeclaration(node) && !ts.isClassDeclaration(node)) return [];
  const own: readonly ts.Declaration[] = node.members;
  const isStatic = (member: ts.Declaration) => hasFlags(member, ts.ModifierFlags.Static);
  const parents = (node.heritageClauses ?? []).flatMap(({ types }) => types);
  // A member without a doc comment is shown as in the interface that it implements.
  const properties = checker
    .getTypeAtLocation(node)
    .getProperties()
    .map((property) => {
      const inherited = parents.map((parent) =>
        checker.getTypeAtLocation(parent).getProperty(property.name),
      );
      const isDocumented = (symbol?: ts.Symbol) =>
        symbol?.declarations?.some((each) => describe(each).length > 0);
      return [property, ...inherited].find(isDocumented) ?? property;
    });
  return [
    ...own.filter((member) => ts.isConstructorDeclaration(member) || isStatic(member)),
    ...properties.flatMap(({ declarations = [] }) => declarations.slice(0, 1)),
  ].filter(
    (member) =>
      !member.getSourceFile().isDeclarationFile &&
      !isInternal(member) &&
      !isInternal(member.parent) &&
      !hasFlags(member, ts.ModifierFlags.NonPublicAccessibilityModifier) &&
      !ts.getNameOfDeclaration(member)?.getText().startsWith('#'),
  );
}

/** The types that an interface names after `extends`. */
export function listParents(source: Source, node: ts.Declaration): ts.Declaration[] {
  if (!ts.isInterfaceDeclaration(node)) return [];
  return (node.heritageClauses ?? [])
    .flatMap(({ types }) => types)
    .flatMap(({ expression }) => source.checker.getSymbolAtLocation(expression) ?? [])
    .flatMap((symbol) => source.resolve(symbol) ?? []);
}

function hasFlags(node: ts.Declaration, flags: ts.ModifierFlags): boolean {
  return (ts.getCombinedModifierFlags(node) & flags) !== 0;
}

/** The row of a member, and rows for the documented properties of its type. */
function renderMember(source: Source, member: ts.Declaration, prefix = ''): string[][] {
  const row = [code(prefix + printMember(source, member)), describe(member).join(' ')];
  if (!ts.isPropertySignature(member) || member.type === undefined) return [row];
  const nested = listDescendants(member.type)
    .filter(ts.isPropertySignature)
    .filter((descendant) => ts.findAncestor(descendant.parent, ts.isPropertySignature) === member)
    .flatMap((descendant) =>
      renderMember(source, descendant, `${prefix}${member.name.getText()}.`),
    );
  return [row, ...nested.filter(([, meaning]) => meaning !== '')];
}

function printMember({ checker }: Source, member: ts.Declaration): string {
  const name = ts.getNameOfDeclaration(member)?.getText() ?? 'constructor';
  const { questionToken, type, initializer } = member as ts.PropertyDeclaration;
  const head = `${hasFlags(member, ts.ModifierFlags.Static) ? 'static ' : ''}${name}`;
  const optional = questionToken === undefined ? '' : '?';
  if (ts.isFunctionLike(member) && !ts.isAccessor(member)) {
    return `${head}${optional}${printCall(member, false)}`;
  }
  if (type === undefined) return `${head} = ${print(initializer)}`;
  const text = ts.isTypeQueryNode(type)
    ? checker.typeToString(checker.getTypeAtLocation(type))
    : print(type);
  return `${head}${optional}: ${optional ? text.replace(/ \| undefined$/, '') : text}`;
}

function printSignature(source: Source, node: ts.Declaration): string {
  const { checker } = source;
  const name = ts.getNameOfDeclaration(node)?.getText();
  if (ts.isFunctionDeclaration(node)) {
    const line = `function ${name}${printCall(node, false)}`;
    return line.length <= 100 ? line : `function ${name}${printCall(node, true)}`;
  }
  if (ts.isClassDeclaration(node)) {
    return [`class ${name}`, ...(node.heritageClauses ?? []).map(print)].join(' ');
  }
  if (ts.isVariableDeclaration(node)) {
    const inferred = () => checker.typeToString(checker.getTypeAtLocation(node));
    return `const ${name}: ${print(node.type) || inferred()}`;
  }
  const alternatives = evaluateUnion(source, node)?.map((type) => checker.typeToString(type));
  if (alternatives)
    return `type ${name} =\n  | ${alternatives.join('\n  | ').replaceAll('"', "'")};`;
  // Any other type alias keeps its layout, and the comments on its alternatives.
  return node
    .getText()
    .replace(/^export /, '')
    .replaceAll(/readonly (?=\w+\??:)/g, '');
}

function printCall(node: ts.SignatureDeclaration, hasLineBreaks: boolean): string {
  const generics = node.typeParameters ? `<${node.typeParameters.map(print).join(', ')}>` : '';
  const parameters = node.parameters.map((parameter) => {
    const { name, type, initializer } = parameter;
    if (ts.isIdentifier(name)) return print(parameter);
    return `{ … }${initializer === undefined ? '' : '?'}: ${print(type)}`;
  });
  const list = hasLineBreaks ? `\n  ${parameters.join(',\n  ')},\n` : parameters.join(', ');
  return `${generics}(${list})${node.type === undefined ? '' : `: ${print(node.type)}`}`;
}

/** Prints a node on one line, without comments and without `readonly` before properties. */
function print(node: ts.Node | undefined): string {
  if (node === undefined) return '';
  const text = printer.printNode(ts.EmitHint.Unspecified, node, node.getSourceFile());
  return oneLine(text)
    .replaceAll(/readonly (?=\w+\??:)/g, '')
    .replaceAll('; }', ' }');
}

/** The paragraphs of a doc comment: its text, then one for each tag. */
function describe(node: ts.Declaration): string[] {
  const doc = ts.getJSDocCommentsAndTags(node).filter(ts.isJSDoc).at(-1);
  if (doc === undefined) return [];
  // The compiler would take the first word after `@throws` for a type, so the text is split here.
  const text = doc
    .getText()
    .slice(3, -2)
    .replaceAll(/^ *\* ?/gm, '');
  return text
    .split(/(?<=^|\s)(?=@(?:param|returns|throws|example|deprecated|internal)\b)/)
    .map((paragraph) =>
      paragraph
        .trim()
        .replaceAll(/\{@link\s+(\S+)\}/g, '`$1`')
        .replace(/^@param (\w+)\s/, '**`$1`:** ')
        .replace(/^@example\s*(.*)/s, (_, example: string) =>
          example.startsWith('```') ? example : fence('typescript', example),
        )
        .replace(/^@(\w)(\w*)/, (_, first: string, rest: string) => {
          return `**${first.toUpperCase()}${rest}**`;
        }),
    );
}
