import type { ESTree } from 'vite';
import { isSimulated, layerOf } from './layers';
import type { Finding, Rule } from './source';

type Node = ESTree.Node;

/** What a true condition implies about the error: that it is of a named class, that it is not, or (null) neither. */
type Narrowing = 'named' | 'other' | null;

/**
 * Below the engine, a `catch` must not swallow internal errors. It selects the classes it handles with `instanceof`,
 * and rethrows or forwards everything else.
 */
export const catches: Rule = (source) => {
  const layer = layerOf(source.path);
  if (layer === undefined || !isSimulated(layer) || source.isTest) return [];
  const found: Finding[] = [];
  source.visit({
    CatchClause: (node) => {
      const error = node.param?.type === 'Identifier' ? node.param.name : undefined;
      if (error === undefined)
        found.push(source.finding(node, 'catches everything: bind the error and check its class'));
      else if (!forwards(node.body, error, false))
        found.push(source.finding(node, `hides bugs: rethrow ${error} unless it is of an expected class`));
    },
    CallExpression: ({ callee }) => {
      if (
        callee.type === 'MemberExpression' &&
        callee.property.type === 'Identifier' &&
        callee.property.name === 'catch'
      )
        found.push(
          source.finding(callee.property, 'use try/catch instead of .catch(), so that this rule can check it'),
        );
    },
  });
  return found;
};

/**
 * Whether `node` rethrows or forwards the error object on a path where its class is unknown. `named`: it is known on
 * entry.
 */
function forwards(node: Node, error: string, named: boolean): boolean {
  switch (node.type) {
    case 'Identifier':
      return node.name === error && !named;
    case 'BlockStatement': {
      let known = named;
      for (const statement of node.body) {
        if (forwards(statement, error, known)) return true;
        // After `if (!(error instanceof FileError)) throw error;` the class is known.
        if (statement.type === 'IfStatement' && narrowingOf(statement.test, error) === 'other') known = true;
      }
      return false;
    }
    case 'IfStatement':
    case 'ConditionalExpression': {
      const narrowing = narrowingOf(node.test, error);
      if (forwards(node.consequent, error, named || narrowing === 'named')) return true;
      return node.alternate !== null && forwards(node.alternate, error, named || narrowing === 'other');
    }
    case 'MemberExpression':
      return node.object.type !== 'Identifier' && forwards(node.object, error, named);
    case 'CallExpression':
      if (node.callee.type === 'Identifier' && node.callee.name === 'String') return false;
      break;
    case 'Property':
      return forwards(node.value, error, named);
    case 'BinaryExpression':
    case 'TemplateLiteral':
    case 'UnaryExpression':
      return false;
  }
  return childrenOf(node).some((child) => forwards(child, error, named));
}

function narrowingOf(test: Node, error: string): Narrowing {
  if (test.type === 'ParenthesizedExpression') return narrowingOf(test.expression, error);
  if (test.type === 'UnaryExpression' && test.operator === '!') {
    const inner = narrowingOf(test.argument, error);
    return inner === 'named' ? 'other' : inner === 'other' ? 'named' : null;
  }
  if (test.type === 'BinaryExpression') {
    const { left, operator, right } = test;
    const names = operator === 'instanceof' && right.type === 'Identifier' && right.name !== 'Error';
    return names && left.type === 'Identifier' && left.name === error ? 'named' : null;
  }
  if (test.type !== 'LogicalExpression') return null;
  const both = [narrowingOf(test.left, error), narrowingOf(test.right, error)];
  const [one, all]: [Narrowing, Narrowing] = test.operator === '&&' ? ['named', 'other'] : ['other', 'named'];
  if (both.includes(one)) return one;
  return both.every((each) => each === all) ? all : null;
}

function childrenOf(node: Node): Node[] {
  return Object.values(node)
    .flat()
    .filter((value): value is Node => typeof value === 'object' && value !== null && 'type' in value);
}
