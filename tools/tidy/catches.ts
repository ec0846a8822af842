import type { ESTree } from 'vite';
import { isSimulated, roomOf } from './layers';
import type { Finding, Rule } from './source';

type Node = ESTree.Node;

/** What a test says when it holds: the error is of a named class, or it may be any other; null: neither. */
type Meaning = 'named' | 'other' | null;

/**
 * A simulated tool fails with the real tool's words; a bug of ours throws. So below the engine a `catch` names the class
 * that it means (`instanceof`) and hands everything else on: it throws it again, or gives it whole to somebody who does.
 */
export const catches: Rule = (source) => {
  const room = roomOf(source.path);
  if (room === undefined || !isSimulated(room) || source.isTest) return [];
  const found: Finding[] = [];
  source.visit({
    CatchClause: (node) => {
      const error = node.param?.type === 'Identifier' ? node.param.name : undefined;
      if (error === undefined)
        found.push(source.finding(node, 'catches whatever is thrown: name the class that is meant'));
      else if (!handsOn(node.body, error, false))
        found.push(source.finding(node, `hides bugs: throw ${error} again unless it is of a class that is meant`));
    },
    CallExpression: ({ callee }) => {
      if (
        callee.type === 'MemberExpression' &&
        callee.property.type === 'Identifier' &&
        callee.property.name === 'catch'
      )
        found.push(source.finding(callee.property, 'write try and catch, which can name a class'));
    },
  });
  return found;
};

/** Whether the error leaves `node` whole where its class isn't known (`named`: it is). */
function handsOn(node: Node, error: string, named: boolean): boolean {
  switch (node.type) {
    case 'Identifier':
      return node.name === error && !named;
    case 'BlockStatement': {
      let known = named;
      for (const statement of node.body) {
        if (handsOn(statement, error, known)) return true;
        // What goes on after `if (!(error instanceof FileError)) throw error;` knows it.
        if (statement.type === 'IfStatement' && meaning(statement.test, error) === 'other') known = true;
      }
      return false;
    }
    case 'IfStatement':
    case 'ConditionalExpression': {
      const told = meaning(node.test, error);
      if (handsOn(node.consequent, error, named || told === 'named')) return true;
      return node.alternate !== null && handsOn(node.alternate, error, named || told === 'other');
    }
    case 'MemberExpression':
      return node.object.type !== 'Identifier' && handsOn(node.object, error, named);
    case 'CallExpression':
      if (node.callee.type === 'Identifier' && node.callee.name === 'String') return false;
      break;
    case 'Property':
      return handsOn(node.value, error, named);
    case 'BinaryExpression':
    case 'TemplateLiteral':
    case 'UnaryExpression':
      return false;
  }
  return below(node).some((child) => handsOn(child, error, named));
}

function meaning(test: Node, error: string): Meaning {
  if (test.type === 'ParenthesizedExpression') return meaning(test.expression, error);
  if (test.type === 'UnaryExpression' && test.operator === '!') {
    const inner = meaning(test.argument, error);
    return inner === 'named' ? 'other' : inner === 'other' ? 'named' : null;
  }
  if (test.type === 'BinaryExpression') {
    const { left, operator, right } = test;
    const names = operator === 'instanceof' && right.type === 'Identifier' && right.name !== 'Error';
    return names && left.type === 'Identifier' && left.name === error ? 'named' : null;
  }
  if (test.type !== 'LogicalExpression') return null;
  const both = [meaning(test.left, error), meaning(test.right, error)];
  const [one, all]: [Meaning, Meaning] = test.operator === '&&' ? ['named', 'other'] : ['other', 'named'];
  if (both.includes(one)) return one;
  return both.every((each) => each === all) ? all : null;
}

function below(node: Node): Node[] {
  return Object.values(node)
    .flat()
    .filter((value): value is Node => typeof value === 'object' && value !== null && 'type' in value);
}
