import type { Style } from './console';
import type { Context, Node } from './node';
import { prefers } from './preferences';

/** The colours of the tree's levels take turns. */
const COLOURS: readonly (readonly Style[])[] = [[], ['blue'], ['magenta']];

/** An object's children by their names, and by the numbers that those end with. */
export function sortedChildren(node: Node): Node[] {
  const key = ({ name }: Node) => name.replace(/\d+$/, (digits) => `\0${digits.padStart(20, '0')}`);
  return [...(node.children?.() ?? [])].sort((one, other) => (key(one) < key(other) ? -1 : 1));
}

/** The lines of `ls` with their objects' paths, down to a depth; 0: all. */
export function listing({ out, preferences }: Context, top: Node, depth: number): { line: string; path: string }[] {
  const bullet = prefers(preferences, 'tree_round_nodes') ? 'o- ' : '+- ';
  const lineOf = ({ name, summary = '...', healthy }: Node, margin: string, level: number) => {
    const colour = COLOURS[level % COLOURS.length] ?? [];
    const head =
      margin + bullet + (level === 0 ? out.paint(name, 'underline', 'bold') : out.paint(name, 'bold', ...colour));
    if (!prefers(preferences, 'tree_status_mode')) return head;
    const dots = '.'.repeat(Math.max(0, out.width - `${margin}${bullet}${name}  [${summary}]`.length));
    const status =
      healthy === undefined ? summary : healthy ? out.paint(summary, 'green') : out.paint(summary, 'bold', 'red');
    return `${head} ${out.paint(dots, ...colour)}${out.paint(' [', 'bold')}${status}${out.paint(']', 'bold')}`;
  };
  const rows: { line: string; path: string }[] = [];
  const showsTop = prefers(preferences, 'tree_show_root');
  const descend = (node: Node, path: string, margin: string, level: number) => {
    if (depth > 0 && level > depth) return;
    const children = sortedChildren(node);
    for (const child of children) {
      rows.push({ line: lineOf(child, margin, level), path: `${path}/${child.name}` });
      descend(child, `${path}/${child.name}`, margin + (child === children.at(-1) ? '  ' : '| '), level + 1);
    }
  };
  if (showsTop) rows.push({ line: lineOf(top, '', 0), path: '/' });
  descend(top, '', showsTop ? '  ' : '', 1);
  return rows;
}
