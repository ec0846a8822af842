import type { Ast, Pattern } from './parse';

/** Names that a program uses and nobody defines: `foo/0`, `$x`. */
export function undefinedNames(program: Ast, known: ReadonlySet<string>): { name: string; at: number }[] {
  const missing: { name: string; at: number }[] = [];
  const visit = (node: Ast | null, names: ReadonlySet<string>): void => {
    if (!node) return;
    const plus = (...more: string[]) => new Set([...names, ...more]);
    switch (node.kind) {
      case 'variable':
        if (!names.has(`$${node.name}`)) missing.push({ name: `$${node.name}`, at: node.at });
        return;
      case 'call': {
        const name = `${node.name}/${node.args.length}`;
        if (!names.has(name)) missing.push({ name, at: node.at });
        for (const arg of node.args) visit(arg, names);
        return;
      }
      case 'def': {
        const { name, parameters, body } = node.definition;
        const own = `${name}/${parameters.length}`;
        visit(
          body,
          plus(
            own,
            ...parameters.flatMap((each) => (each.startsWith('$') ? [each, `${each.slice(1)}/0`] : [`${each}/0`])),
          ),
        );
        visit(node.rest, plus(own));
        return;
      }
      case 'as': {
        visit(node.source, names);
        for (const pattern of node.patterns) keysIn(pattern, (key) => visit(key, names));
        visit(node.body, plus(...node.patterns.flatMap(variablesIn)));
        return;
      }
      case 'reduce':
      case 'foreach': {
        visit(node.source, names);
        visit(node.start, names);
        const inner = plus(...variablesIn(node.pattern));
        visit(node.update, inner);
        if (node.kind === 'foreach') visit(node.extract, inner);
        return;
      }
      case 'string':
        for (const part of node.parts) if (typeof part !== 'string') visit(part, names);
        return;
      case 'object':
        for (const { key, value } of node.members) {
          visit(key, names);
          visit(value, names);
        }
        return;
      default:
        for (const each of Object.values(node)) if (isAst(each)) visit(each, names);
    }
  };
  visit(program, known);
  return missing;
}

function isAst(value: unknown): value is Ast {
  return typeof value === 'object' && value !== null && 'kind' in value;
}

function variablesIn(pattern: Pattern): string[] {
  if (pattern.kind === 'name') return [`$${pattern.name}`];
  if (pattern.kind === 'array') return pattern.items.flatMap(variablesIn);
  return pattern.members.flatMap(({ name, value }) => [
    ...(name === null ? [] : [`$${name}`]),
    ...(value ? variablesIn(value) : []),
  ]);
}

function keysIn(pattern: Pattern, use: (key: Ast) => void): void {
  if (pattern.kind === 'array') for (const item of pattern.items) keysIn(item, use);
  if (pattern.kind !== 'object') return;
  for (const { key, value } of pattern.members) {
    use(key);
    if (value) keysIn(value, use);
  }
}
