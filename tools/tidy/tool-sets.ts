import type { ESTree } from 'vite';
import type { Finding, Rule } from './source';

/** The folders that hold what the tool sets differ in. Each has a `current/`, which is loaded on demand. */
const PROFILES = ['src/pacemaker/release/', 'src/programs/cluster/pcs/profile/'];
/** These name a tool set, store it, give it to a world, know its packages, and recognise it in a real CIB. */
const HELPERS = /^src\/(kernel|simulation|machine\/packages|incidents)\/tool-set\.ts$/;
/** A replay imitates the machine on which a tool set was recorded. */
const REPLAYS = 'src/conformance/';
const ADVICE = 'add a field to the profile of pcs or Pacemaker, or use src/kernel/tool-set.ts';

const isCurrentData = (path: string) => PROFILES.some((folder) => `${path}/`.startsWith(`${folder}current/`));

const nameOf = (node: ESTree.Node): string | null => (node.type === 'Identifier' ? node.name : null);

const isName = (node: ESTree.Node): boolean =>
  node.type === 'Literal' && (node.value === 'course' || node.value === 'current');

const isField = (node: ESTree.Node): boolean =>
  node.type === 'ChainExpression'
    ? isField(node.expression)
    : node.type === 'MemberExpression' && nameOf(node.property) === 'tools';

/** Elsewhere an absent `tools` means that none was chosen. In a world it means the course's. */
const isWorldField = (node: ESTree.Node): boolean =>
  node.type === 'MemberExpression' &&
  isField(node) &&
  nameOf(node.object.type === 'MemberExpression' ? node.object.property : node.object) === 'world';

const isUndefined = (node: ESTree.Node): boolean => nameOf(node) === 'undefined';

/** Whether an expression is the name of a tool set. */
const identifies = (node: ESTree.Node): boolean =>
  isField(node) || nameOf(node) === 'tools' || (node.type === 'CallExpression' && nameOf(node.callee) === 'toolSetOf');

/** Outside the profiles, product code may pass a tool set on, and compare two, but not branch on which one it is. */
export const toolSets: Rule = (source) => {
  const { path, isTest } = source;
  if (!path.startsWith('src/') || isTest || isCurrentData(path) || path.startsWith(REPLAYS)) return [];
  const found: Finding[] = [];
  for (const each of source.imports())
    if (isCurrentData(each.path) && !each.lazy)
      found.push(source.finding(each.name, 'imports the current tools statically: every world would download them'));
  if (HELPERS.test(path) || PROFILES.some((folder) => path.startsWith(folder))) return found;
  const refuse = (node: ESTree.Node, isRefused: boolean) => {
    if (isRefused) found.push(source.finding(node, `tests the tool set: ${ADVICE}`));
  };
  // Only the current tools are stored, so testing whether the field is there is a branch too.
  const condition = (node: ESTree.Node) => refuse(node, isField(node));
  source.visit({
    BinaryExpression: (node) => {
      const operands = [node.left, node.right];
      if (/^[!=]==?$/.test(node.operator))
        refuse(
          node,
          (operands.some(identifies) && operands.some(isName)) ||
            (operands.some(isWorldField) && operands.some(isUndefined)),
        );
    },
    SwitchStatement: (node) => refuse(node, identifies(node.discriminant)),
    MemberExpression: (node) => refuse(node, node.computed && identifies(node.property)),
    IfStatement: ({ test }) => condition(test),
    ConditionalExpression: ({ test }) => condition(test),
    LogicalExpression: ({ operator, left, right }) => {
      if (operator !== '??') [left, right].forEach(condition);
    },
    UnaryExpression: ({ operator, argument }) => {
      if (operator === '!') condition(argument);
    },
  });
  return found;
};
