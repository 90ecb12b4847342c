import ts from 'typescript';

/** As strict as a project can be. */
const STRICT: ts.CompilerOptions = {
  target: ts.ScriptTarget.ES2023,
  // Without the DOM, like most backends.
  lib: ['lib.es2023.d.ts'],
  module: ts.ModuleKind.NodeNext,
  types: ['node'],
  strict: true,
  noUncheckedIndexedAccess: true,
  exactOptionalPropertyTypes: true,
  noPropertyAccessFromIndexSignature: true,
  verbatimModuleSyntax: true,
  skipLibCheck: false,
};

/**
 * Compiles files with strict settings, and writes the JavaScript beside them. The declarations of
 * the package are checked too; those of its dependencies are not.
 *
 * @returns the program, and what is wrong with the files below the folder
 */
export function compile(
  folder: string,
  files: readonly string[],
): { readonly program: ts.Program; readonly problems: readonly string[] } {
  const program = ts.createProgram(files, STRICT);
  const own = program.getSourceFiles().filter(({ fileName }) => fileName.startsWith(folder));
  const found = own.flatMap((file) => [
    ...program.getSyntacticDiagnostics(file),
    ...program.getSemanticDiagnostics(file),
  ]);
  program.emit();
  const host = {
    getCanonicalFileName: String,
    getCurrentDirectory: () => folder,
    getNewLine: () => '\n',
  };
  return { program, problems: found.map((diagnostic) => ts.formatDiagnostic(diagnostic, host)) };
}

/** The names that a module exports without a doc comment. */
export function undocumentedExports(program: ts.Program, file: string): string[] {
  const checker = program.getTypeChecker();
  const source = program.getSourceFile(file);
  const module = source === undefined ? undefined : checker.getSymbolAtLocation(source);
  if (module === undefined) throw new Error(`${file} is not a module`);
  return checker
    .getExportsOfModule(module)
    .filter((symbol) => {
      const isAlias = (symbol.flags & ts.SymbolFlags.Alias) !== 0;
      const target = isAlias ? checker.getAliasedSymbol(symbol) : symbol;
      return target.getDocumentationComment(checker).length === 0;
    })
    .map(({ name }) => name);
}
