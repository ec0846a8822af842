import { entryOf } from '../../kernel/records';
import type { Element } from '../../world/xml';
import { formatXml } from '../../xml/format';
import { COMMENT } from '../../xml/parse';
import { childNamed } from '../../xml/walk';
import { COURSE } from '../release/course';
import type { Release } from '../release/types';
import { CibError } from './errors';
import { CIB_TABLE, CONFIGURATION_TABLE } from './schema-tables';
import { upgradeOld } from './upgrade';
import { type SchemaProblem, Validator } from './validator';
import { compareDotted } from './version';

/** The schema version that introduced each section that schema 1.0 lacks. */
const SINCE: Readonly<Record<string, string>> = {
  acls: '1.2',
  'fencing-topology': '1.2',
  tags: '1.3',
  alerts: '2.5',
};

/** Whether the CIB is valid under its `validate-with` schema. */
export function isValidCib(cib: Element, release: Release): boolean {
  if (cib.attributes['validate-with'] === undefined) return isKnownSchema(cib, release);
  return isKnownSchema(cib, release) && validateCib(cib, release).length === 0;
}

export function isKnownSchema(cib: Element, release: Release = COURSE): boolean {
  const schema = cib.attributes['validate-with'];
  return [...release.cib.schemas, ...release.cib.pseudoSchemas].includes(schema);
}

/** Lists the CIB's schema violations. A CIB with an unknown schema is not checked. */
export function validateCib(cib: Element, release: Release): SchemaProblem[] {
  const schema = cib.attributes['validate-with'];
  if (schema === 'none' || !isKnownSchema(cib, release)) return [];
  if (cib.name !== 'cib') {
    const message = `Expecting element cib, got ${cib.name}`;
    return [{ element: cib.name, message, at: cib, dangling: false }];
  }
  if (schema === release.cib.schemas[0]) return firstSchemaProblems(cib);
  const check = new Validator();
  const { cib: present } = upgradeOld(cib);
  check.attributes(present, CIB_TABLE);
  const configuration = childNamed(present, 'configuration');
  if (!configuration) check.problem(cib, 'Expecting an element configuration, got nothing');
  else check.element(configuration, CONFIGURATION_TABLE);
  for (const child of cib.children)
    if (!['configuration', 'status', COMMENT].includes(child.name))
      check.problem(child, `Did not expect element ${child.name} there`);
  for (const section of configuration?.children ?? [])
    if (compareDotted((schema ?? '').replace(/^\D*/, '') || '3.0', entryOf(SINCE, section.name) ?? '0') < 0)
      check.problem(section, `Did not expect element ${section.name} there`);
  const removed = release.cib.nextSeries?.violation(cib, schema ?? '');
  if (removed) check.problem(removed.at, removed.message);
  check.references();
  return check.problems;
}

/** Validates against schema 1.0, which requires each node's `type` and does not allow the `update-*` attributes. */
function firstSchemaProblems(cib: Element): SchemaProblem[] {
  const problems: SchemaProblem[] = [];
  const add = (at: Element, message: string) => problems.push({ element: at.name, message, at, dangling: false });
  const nodes = childNamed(childNamed(cib, 'configuration') ?? cib, 'nodes');
  const node = nodes?.children.find(({ attributes }) => attributes.type === undefined);
  if (node) {
    add(node, 'Element node failed to validate attributes');
    add(node, 'Expecting an element instance_attributes, got nothing');
    add(node, 'Element nodes has extra content: node');
  }
  const unknown = Object.keys(cib.attributes).find((name) => name.startsWith('update-'));
  if (unknown !== undefined) add(cib, `Invalid attribute ${unknown} for element cib`);
  return problems;
}

/** Formats a rejected CIB with line numbers, as the tools print it on stderr. */
function withLineNumbers(cib: Element): string {
  return `${formatXml(cib)}`
    .split('\n')
    .map((line, at) => `${String(at + 1).padStart(4)} ${line}\n`)
    .join('');
}

/** Throws CibError `schema` if a change made a valid CIB invalid. */
export function checkCib(after: Element, before: Element, release: Release): void {
  const schema = after.attributes['validate-with'];
  const isTurnedOff = schema === 'none' && before.attributes['validate-with'] !== schema;
  if (isValidCib(after, release) && (!isTurnedOff || release.cib.updateMayDisableValidation)) return;
  if (after.attributes['validate-with'] === before.attributes['validate-with'] && !isValidCib(before, release)) return;
  throw new CibError('schema', release.cib.printsRejected ? { stderr: withLineNumbers(after) } : {});
}
