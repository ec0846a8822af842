import { dirname, join } from 'node:path/posix';
import { type ESTree, type ParseResult, parseSync, type VisitorObject } from 'vite';
import { type ListedNode, nodesOf } from './nodes';

/** A rule violation. */
export interface Finding {
  readonly line: number;
  readonly problem: string;
}

export interface Import {
  /** Relative to the package root. Has an extension only if the specifier does. */
  readonly path: string;
  /** The position of the specifier. */
  readonly name: ESTree.Span;
  /** Whether it is a dynamic `import()`. */
  readonly lazy: boolean;
}

export type Rule = (source: Source) => Finding[];

/** A function for each type of node, which is called before the node's children are visited. */
type Handlers = Omit<VisitorObject, `${string}:exit`>;

/** One source file, parsed. */
export class Source {
  readonly #parsed;
  #nodes: readonly ListedNode[] | undefined;
  #imports: readonly Import[] | undefined;

  /** `path` is relative to the package root. */
  constructor(
    readonly path: string,
    readonly text: string,
  ) {
    this.#parsed = parseSync(path, text);
    const [error] = this.#parsed.errors;
    if (error) throw new Error(`${path}: ${error.message}`);
  }

  get isTest(): boolean {
    return /\.test\.tsx?$/.test(this.path);
  }

  get comments(): ParseResult['comments'] {
    return this.#parsed.comments;
  }

  visit(handlers: Handlers): void {
    // A dozen rules visit each file, and a list is much quicker to go through than a tree.
    this.#nodes ??= nodesOf(this.#parsed.program);

    const byType = new Map(Object.entries(handlers as Record<string, (node: ESTree.Node) => void>));
    for (const { type, node } of this.#nodes) byType.get(type)?.(node);
  }

  lineOf(node: ESTree.Span): number {
    return this.text.slice(0, node.start).split('\n').length;
  }

  finding(node: ESTree.Span, problem: string): Finding {
    return { line: this.lineOf(node), problem };
  }

  /** All relative imports, including re-exports, type imports, globs and module augmentations. */
  imports(): readonly Import[] {
    this.#imports ??= this.#findImports();
    return this.#imports;
  }

  #findImports(): Import[] {
    const found: Import[] = [];
    const add = (name: ESTree.Node | null, lazy = false) => {
      if (name?.type === 'Literal' && typeof name.value === 'string' && name.value.startsWith('.'))
        found.push({ path: join(dirname(this.path), name.value), name, lazy });
    };
    this.visit({
      ImportDeclaration: ({ source }) => add(source),
      ExportAllDeclaration: ({ source }) => add(source),
      ExportNamedDeclaration: ({ source }) => add(source),
      ImportExpression: ({ source }) => add(source, true),
      TSImportType: ({ source }) => add(source),
      TSModuleDeclaration: ({ id }) => add(id),
      CallExpression: ({ callee, arguments: [patterns] }) => {
        // import.meta.glob('../programs/*/manifest.ts')
        if (callee.type !== 'MemberExpression' || callee.object.type !== 'MetaProperty' || !patterns) return;
        for (const pattern of patterns.type === 'ArrayExpression' ? patterns.elements : [patterns]) add(pattern);
      },
    });
    return found;
  }
}
