import type { ESTree } from 'vite';
import type { Finding, Rule } from './source';

const PROFILES = 'src/machine/distribution/';
const PRIVATE_FILES = [`${PROFILES}centos-stream-9`, `${PROFILES}debian-12`];
const ADVICE = `add a field to ${PROFILES}types.ts and read it with profileOf(machine)`;

const isProfile = (node: ESTree.Node): boolean =>
  node.type === 'CallExpression' && node.callee.type === 'Identifier' && node.callee.name === 'profileOf';

/** Whether an expression says which distribution a machine has: its id, its whole profile, or the profile's name. */
function identifies(node: ESTree.Node): boolean {
  if (node.type === 'ChainExpression') return identifies(node.expression);
  if (node.type === 'Identifier') return node.name === 'distribution';
  if (node.type === 'Literal') return node.value === 'centos-stream-9' || node.value === 'debian-12';
  if (node.type !== 'MemberExpression' || node.property.type !== 'Identifier') return isProfile(node);
  return node.property.name === 'distribution' || (node.property.name === 'name' && isProfile(node.object));
}

/** Outside the profiles, product code may pass a distribution on but not branch on it. */
export const distributions: Rule = (source) => {
  if (!source.path.startsWith('src/') || source.path.startsWith(PROFILES) || source.isTest) return [];
  const found: Finding[] = source
    .imports()
    .filter(({ path }) => PRIVATE_FILES.includes(path))
    .map(({ name }) => source.finding(name, `imports one distribution's profile: ${ADVICE}`));
  const refuse = (node: ESTree.Node, ...operands: ESTree.Node[]) => {
    if (operands.some(identifies)) found.push(source.finding(node, `tests the distribution: ${ADVICE}`));
  };
  source.visit({
    BinaryExpression: (node) => {
      if (/^[!=]==?$/.test(node.operator)) refuse(node, node.left, node.right);
    },
    SwitchStatement: (node) => refuse(node, node.discriminant),
    MemberExpression: (node) => {
      // TABLE[distribution], distribution.startsWith(…)
      if (node.computed) refuse(node, node.property);
      else if (!isProfile(node.object)) refuse(node, node.object);
    },
    CallExpression: (node) => {
      // PATTERN.test(distribution), LIST.includes(distribution)
      const { callee } = node;
      if (callee.type !== 'MemberExpression' || callee.property.type !== 'Identifier') return;
      if (['test', 'includes', 'has'].includes(callee.property.name)) refuse(node, ...node.arguments);
    },
  });
  return found;
};
