import type { Node } from './parse';

/**
 * What RegExp's first match is certain to share with POSIX's longest. The rest takes a slower search. `groups` means its
 * start, and its groups too unless there is a longer match.
 */
export type Agreement = 'match' | 'groups' | 'start' | 'nothing';

export function agreementOf(root: Node): Agreement {
  const nodes = nodesOf(root);
  // The two differ in what a reference to an unset group matches.
  if (nodes.some(({ kind }) => kind === 'backreference')) return 'nothing';

  // With a single greedy repeat of a fixed length, the first match has the most rounds.
  const choices = nodes.filter(
    (node) => node.kind === 'alternation' || (node.kind === 'repeat' && node.min < node.max),
  );
  const [only] = choices;
  if (!only || (choices.length === 1 && only.kind === 'repeat' && isMadeOnce(only, nodes))) return 'match';

  return nodes.some((node) => node.kind === 'repeat' && node.groups.length > 0) ? 'start' : 'groups';
}

/** A choice within a counted repeat is made in each round. */
const isMadeOnce = (choice: Node, nodes: readonly Node[]) =>
  !nodes.some((node) => node.kind === 'repeat' && nodesOf(node.body).includes(choice));

/** Lookaround consumes nothing, so its choices don't change a match's length. */
function nodesOf(node: Node): Node[] {
  if ('parts' in node) return [node, ...node.parts.flatMap(nodesOf)];
  return node.kind === 'group' || node.kind === 'repeat' ? [node, ...nodesOf(node.body)] : [node];
}
