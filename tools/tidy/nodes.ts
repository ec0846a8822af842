import type { ESTree } from 'vite';

export interface ListedNode {
  /** Nodes have so many shapes that reading their own field is slow. */
  readonly type: string;
  readonly node: ESTree.Node;
}

/** All nodes of a syntax tree, each before its children. */
export function nodesOf(program: ESTree.Program): ListedNode[] {
  const nodes: ListedNode[] = [];
  collect(program, nodes);
  return nodes;
}

function collect(value: unknown, nodes: ListedNode[]): void {
  if (typeof value !== 'object' || value === null) return;

  if (Array.isArray(value)) {
    for (const item of value) collect(item, nodes);
    return;
  }

  const node = value as ESTree.Node;
  const { type } = node;
  // Literals have objects that aren't nodes.
  if (type === undefined) return;

  nodes.push({ type, node });
  for (const field in node) collect(node[field as keyof typeof node], nodes);
}
