import { join, relative } from 'node:path';
import {
  type BinaryExpression,
  type ElementAccessExpression,
  type Node,
  type SourceFile,
  SyntaxKind,
} from 'typescript/ast';
import { API, type Checker, type Type, TypeFlags } from 'typescript/async';
import type { Source } from './source';

/** `record[key]` or `key in record`. */
interface KeyUse {
  readonly kind: 'read' | 'write' | 'test';
  readonly node: Node;
  readonly record: Node;
  readonly key: Node;
}

const INSTEAD = {
  read: 'entryOf of kernel/records.ts, or a Map',
  write: 'setEntry of kernel/records.ts, or a Map',
  test: 'Object.hasOwn',
};

/** The files that implement safe access, and the replay of recordings, whose names no user chooses. */
const EXEMPT = /^src\/(kernel\/(records|draft)\.ts$|conformance\/)/;

/** The simulator's own references to a machine, which was found under that name when the reference was made. */
const MACHINE_REFERENCE = /(\bmachineName|\.machine|\bmachine\.name)$/;

function keyUseOf(node: Node): KeyUse | undefined {
  if (node.kind === SyntaxKind.BinaryExpression) {
    const { left, operatorToken, right } = node as BinaryExpression;
    return operatorToken.kind === SyntaxKind.InKeyword ? { kind: 'test', node, record: right, key: left } : undefined;
  }
  // `delete` sees own fields only.
  if (node.kind !== SyntaxKind.ElementAccessExpression || node.parent.kind === SyntaxKind.DeleteExpression) return;
  const { expression, argumentExpression } = node as ElementAccessExpression;
  const { left, operatorToken } = node.parent as Partial<BinaryExpression>;
  const operator = left === node ? operatorToken?.kind : undefined;
  const isWritten =
    operator !== undefined && operator >= SyntaxKind.FirstAssignment && operator <= SyntaxKind.LastAssignment;
  return { kind: isWritten ? 'write' : 'read', node, record: expression, key: argumentExpression };
}

/** Whether an enclosing expression or `if` has asked `Object.hasOwn` about the same record and key. */
function isGuarded({ node, record, key }: KeyUse): boolean {
  let statement = node;
  while (statement.parent.kind !== SyntaxKind.Block && statement.parent.kind !== SyntaxKind.SourceFile)
    statement = statement.parent;
  const before = statement.getText().slice(0, node.getStart() - statement.getStart());
  return before.includes(`Object.hasOwn(${record.getText()}, ${key.getText()})`);
}

/** A comment `// Safe key: REASON` on the line above exempts a line. */
function isExcused({ node }: KeyUse): boolean {
  const lines = node.getSourceFile().text.slice(0, node.getStart()).split('\n');
  return /^\s*\/\/ Safe key: \S/.test(lines.at(-2) ?? '');
}

function isSafe(use: KeyUse): boolean {
  const { kind, record, key } = use;
  // A template in a key has fixed text besides its names.
  if (key.kind === SyntaxKind.TemplateExpression && /[^`]/.test(key.getText().replace(/\$\{.*?\}/gs, ''))) return true;
  if (isExcused(use)) return true;
  if (kind !== 'read') return false;
  return (/\bmachines$/.test(record.getText()) && MACHINE_REFERENCE.test(key.getText())) || isGuarded(use);
}

async function isAnyText(type: Type | undefined): Promise<boolean> {
  const members = type?.isUnionType() ? await type.getTypes() : [type];
  return members.some((member) => member !== undefined && (member.flags & TypeFlags.String) !== 0);
}

/** The places where a file uses an object with a key that may be any text. */
async function unsafeKeyUses(source: SourceFile, checker: Checker): Promise<KeyUse[]> {
  const uses: KeyUse[] = [];
  const visit = (node: Node): void => {
    const use = keyUseOf(node);
    if (use && use.key.kind !== SyntaxKind.NumericLiteral) uses.push(use);
    node.forEachChild(visit);
  };
  visit(source);
  const types = uses.length > 0 ? await checker.getTypeAtLocation(uses.map(({ key }) => key)) : [];
  const anyText = await Promise.all(types.map(isAnyText));
  return uses.filter((use, at) => anyText[at] && !isSafe(use));
}

/** Whether `recordKeys` could find anything in a file. This is much quicker than asking the type checker. */
export function usesKeys(source: Source): boolean {
  let isFound = false;
  source.visit({
    MemberExpression: ({ computed, property }) => {
      isFound ||= computed && !(property.type === 'Literal' && typeof property.value === 'number');
    },
    BinaryExpression: ({ operator }) => {
      isFound ||= operator === 'in';
    },
  });
  return isFound;
}

/** Checks the sources below `src` of the TypeScript project in `root`. Unlike the other rules, this one needs types. */
export async function recordKeys(root: string, isChosen: (path: string) => boolean = () => true): Promise<string[]> {
  // The synchronous API hangs under Wine.
  const api = new API();
  try {
    const [project] = (await api.createSnapshot({ openProjects: [join(root, 'tsconfig.json')] })).getProjects();
    if (!project) throw new Error(`cannot open the project in ${root}`);
    const problems: string[] = [];
    for (const file of project.program.getRootFileNames()) {
      const path = relative(root, file).replaceAll('\\', '/');
      const isChecked = path.startsWith('src/') && !/\.test\.tsx?$/.test(path) && !EXEMPT.test(path);
      const source = isChecked && isChosen(path) ? await project.program.getSourceFile(file) : undefined;
      if (!source) continue;
      for (const { kind, node, key } of await unsafeKeyUses(source, project.checker)) {
        const line = source.text.slice(0, node.getStart()).split('\n').length;
        problems.push(
          `${path}:${line}: the key ${key.getText()} may be "constructor" or "__proto__": use ${INSTEAD[kind]}`,
        );
      }
    }
    return problems;
  } finally {
    await api.close();
  }
}
