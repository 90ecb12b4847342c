import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { packageFolder } from '../../src/base/package-folder.ts';

/** An export of the package, or another declaration that a page describes. */
export interface Declared {
  readonly name: string;
  readonly node: ts.Declaration;
}

/** The product's code, as the compiler sees it. Nothing is looked up by its path. */
export class Source {
  readonly checker: ts.TypeChecker;
  readonly files: readonly ts.SourceFile[];

  constructor() {
    const root = packageFolder();
    const config = ts.getParsedCommandLineOfConfigFile(
      join(root, 'tsconfig.build.json'),
      { types: [], lib: ['lib.es2023.d.ts'] },
      { ...ts.sys, onUnRecoverableConfigFileDiagnostic: () => {} },
    );
    if (config === undefined) throw new Error('cannot read tsconfig.build.json');
    // Only the types of zod matter. Parsing the other packages would double the time.
    const host = ts.createCompilerHost(config.options);
    host.fileExists = (path) => !/node_modules\/(?!zod\/)/.test(path) && ts.sys.fileExists(path);
    const program = ts.createProgram(config.fileNames, config.options, host);
    this.checker = program.getTypeChecker();
    this.files = program.getSourceFiles().filter((file) => !file.isDeclarationFile);
  }

  /** The exports of each entry point in package.json, sorted by name. */
  listExports(): Map<string, Declared[]> {
    const manifest = JSON.parse(readFileSync(join(packageFolder(), 'package.json'), 'utf8')) as {
      readonly exports: Readonly<Record<string, string | { readonly types: string }>>;
    };
    const entries = new Map<string, Declared[]>();
    for (const [path, target] of Object.entries(manifest.exports)) {
      if (typeof target === 'string') continue;
      const name = join(packageFolder(), target.types.replace(/^\.\/dist\/(.*)\.d\.ts$/, '$1.ts'));
      const file = this.files.find(({ fileName }) => fileName === name);
      const module = file && this.checker.getSymbolAtLocation(file);
      if (module === undefined) throw new Error(`${name} is not a module`);
      const exports = this.checker.getExportsOfModule(module).flatMap((symbol) => {
        const node = this.resolve(symbol);
        return node === undefined ? [] : [{ name: symbol.name, node }];
      });
      exports.sort((a, b) => a.name.localeCompare(b.name, 'en'));
      entries.set(`splitbrain${path.slice(1)}`, exports);
    }
    return entries;
  }

  /** Follows imports to the declaration of a symbol. */
  resolve(symbol: ts.Symbol): ts.Declaration | undefined {
    const isAlias = (symbol.flags & ts.SymbolFlags.Alias) !== 0;
    return (isAlias ? this.checker.getAliasedSymbol(symbol) : symbol).declarations?.[0];
  }

  /**
   * Finds an interface, a type alias or a class.
   *
   * @param word text in its declaration, if several types have the name
   */
  findType(name: string, word = ''): Declared {
    const found = this.files
      .flatMap((file) => file.statements)
      .filter(
        (node) =>
          ts.isInterfaceDeclaration(node) ||
          ts.isTypeAliasDeclaration(node) ||
          ts.isClassDeclaration(node),
      )
      .filter((node) => node.name?.text === name && node.getText().includes(word));
    return { name, node: expectOne(found, `types named ${name}`) };
  }

  /**
   * The keys of the object of zod schemas that has all the given keys, and whether each is
   * required.
   */
  findSchemaKeys(...keys: readonly string[]): Map<string, boolean> {
    const shapes = this.findNodes(`${keys[0]}: `, ts.isObjectLiteralExpression)
      .filter(({ parent }) => /^(z\.strictObject\(|KEYS = )/.test(parent.getText()))
      .filter((shape) => keys.every((key) => new RegExp(`\\b${key}:`).test(shape.getText())));
    const shape = expectOne(shapes, `schemas with the keys ${keys.join(', ')}`);
    const properties = this.checker.getTypeAtLocation(shape).getProperties();
    return new Map(
      properties.map((property) => {
        const kind = this.checker.getTypeOfSymbol(property).getSymbol()?.name;
        return [property.name, kind !== 'ZodOptional' && kind !== 'ZodDefault'];
      }),
    );
  }

  /** All nodes of one kind, in the files that contain a text. */
  findNodes<T extends ts.Node>(text: string, isKind: (node: ts.Node) => node is T): T[] {
    const files = this.files.filter((file) => file.text.includes(text));
    return files.flatMap(listDescendants).filter(isKind);
  }
}

export function listDescendants(root: ts.Node): ts.Node[] {
  const nodes: ts.Node[] = [];
  const visit = (node: ts.Node): void => {
    nodes.push(node);
    ts.forEachChild(node, visit);
  };
  visit(root);
  return nodes;
}

function expectOne<T>(found: readonly T[], what: string): T {
  const [first] = found;
  if (first !== undefined && found.length === 1) return first;
  throw new Error(`there are ${found.length} ${what}, but docs/generator/ expects one`);
}
