import type { ESTree } from 'vite';
import type { Finding, Rule, Source } from './source';

/** Comments and blank lines don't count, so that deleting them never brings a file under the limit. */
const CODE_LINES_MAX = 600;

/** Flags code without effect, unfinished work and oversized files. */
export const leftovers: Rule = (source) => {
  const found: Finding[] = [];
  const compare = (node: ESTree.IfStatement | ESTree.ConditionalExpression) => {
    if (node.alternate && shape(node.consequent) === shape(node.alternate))
      found.push(source.finding(node, 'both branches are the same'));
  };
  source.visit({
    IfStatement: compare,
    ConditionalExpression: compare,
    ExpressionStatement: (node) => {
      const { expression } = node;
      if (
        expression.type === 'UnaryExpression' &&
        expression.operator === 'void' &&
        expression.argument.type === 'Identifier'
      )
        found.push(source.finding(node, `void ${expression.argument.name} only hides an unused variable: remove it`));

      if (source.text.startsWith('fc.assert(', node.start))
        found.push(source.finding(node, 'this property cannot fail its test: await it'));
    },
  });
  for (const comment of source.comments)
    if (/\b(TODO|FIXME)\b/.test(comment.value))
      found.push(source.finding(comment, 'unfinished work: finish it or file an issue'));
  if (codeLines(source) > CODE_LINES_MAX && !/\bhence its length\b/.test(source.text))
    found.push({
      line: 1,
      problem: `over ${CODE_LINES_MAX} lines of code: split it by responsibility, or explain in a comment ("hence its length")`,
    });
  return found;
};

/** Serializes a node without its source positions, for comparison. */
function shape(node: ESTree.Node): string {
  return JSON.stringify(node, (key, value: unknown) => {
    if (key === 'start' || key === 'end') return undefined;
    return typeof value === 'bigint' ? String(value) : value;
  });
}

function codeLines({ text, comments }: Source): number {
  const code = comments.map(({ start }, index) => text.slice(comments[index - 1]?.end ?? 0, start));
  code.push(text.slice(comments.at(-1)?.end ?? 0));
  return code
    .join('')
    .split('\n')
    .filter((line) => line.trim() !== '').length;
}
