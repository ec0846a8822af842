import { entryOf } from '../../kernel/records';
import type { Element } from '../../world/xml';
import { formatXml } from '../../xml/format';
import { COMMENT } from '../../xml/parse';
import { childNamed } from '../../xml/walk';
import { COURSE } from '../release/course';
import type { Release } from '../release/types';
import { CibError } from './errors';
import { type AttributeType, cibModel, configurationModel, type ElementModel } from './schema-model';
import { upgradeOld } from './upgrade';
import { compareDotted } from './version';

/** A schema violation in a CIB. */
export interface SchemaProblem {
  /** The tag of the offending element. */
  element: string;
  message: string;
  /** The offending element. */
  at: Element;
  /** Whether the violation is a reference to an unknown id. */
  dangling: boolean;
}

/** xsd:ID is a name without colons. */
const NC_NAME = /^[A-Za-z_\u00b7-\uffff][\w.\-\u00b7-\uffff]*$/;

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
  check.attributes(present, cibModel);
  const configuration = childNamed(present, 'configuration');
  if (!configuration) check.problem(cib, 'Expecting an element configuration, got nothing');
  else check.element(configuration, configurationModel);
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

class Validator {
  readonly problems: SchemaProblem[] = [];
  readonly #ids = new Set<string>();
  readonly #references: { element: Element; attribute: string; id: string }[] = [];

  problem(element: Element, message: string, dangling = false): void {
    this.problems.push({ element: element.name, message, at: element, dangling });
  }

  element(element: Element, model: ElementModel): void {
    const reference = element.attributes['id-ref'];
    if (model.byReference && reference !== undefined) {
      this.#references.push({ element, attribute: 'id-ref', id: reference });
      if (element.children.length > 0) this.problem(element, `Element ${element.name} has extra content`);
      return;
    }
    this.attributes(element, model);
    this.#children(element, model);
    const names = element.children.map((child) => child.name).filter((name) => name !== COMMENT);
    if (model.also && !model.also(element.attributes, names))
      this.problem(element, `Element ${element.name} failed to validate content`);
  }

  attributes(element: Element, model: ElementModel): void {
    const alternatives = model.oneOf ?? [];
    const known = attributeTypesOf(model);
    for (const [name, value] of Object.entries(element.attributes)) {
      const type = entryOf(known, name);
      if (type === undefined) this.problem(element, `Invalid attribute ${name} for element ${element.name}`);
      else if (!this.#fits(element, name, type, value))
        this.problem(element, `Invalid attribute ${name} for element ${element.name}`);
    }
    for (const name of Object.keys(model.required ?? {}))
      if (!Object.hasOwn(element.attributes, name))
        this.problem(element, `Element ${element.name} failed to validate attributes`);
    if (alternatives.length > 0 && alternatives.filter((set) => isWhole(element, set)).length !== 1)
      this.problem(element, `Element ${element.name} failed to validate attributes`);
  }

  #children(element: Element, model: ElementModel): void {
    const counts = new Map<string, number>();
    for (const child of element.children) {
      if (child.name === COMMENT) continue;
      const entry = entryOf(model.children, child.name);
      if (!entry) {
        this.problem(child, `Did not expect element ${child.name} there`);
        continue;
      }
      counts.set(child.name, (counts.get(child.name) ?? 0) + 1);
      this.element(child, entry[0]());
    }
    for (const [name, [, least, most]] of Object.entries(model.children ?? {})) {
      const count = counts.get(name) ?? 0;
      if (count < least) this.problem(element, `Expecting an element ${name}, got nothing`);
      if (count > most) this.problem(element, `Extra element ${name} in interleave`);
    }
    if (model.choice) {
      const count = model.choice.names.reduce((sum, name) => sum + (counts.get(name) ?? 0), 0);
      if (count < model.choice.least || count > model.choice.most)
        this.problem(element, `Element ${element.name} failed to validate content`);
    }
  }

  #fits(element: Element, attribute: string, type: AttributeType, value: string): boolean {
    if (typeof type === 'object') {
      if ('oneOf' in type) return type.oneOf.includes(value);
      if ('noneOf' in type) return !type.noneOf.includes(value);
      return type.pattern.test(value);
    }
    switch (type) {
      case 'text':
        return true;
      case 'boolean':
        return ['true', 'false', '0', '1'].includes(value.trim());
      case 'integer':
        return /^\s*[+-]?\d+\s*$/.test(value);
      case 'natural':
        return /^\s*\+?\d+\s*$/.test(value);
      case 'positive':
        return /^\s*\+?0*[1-9]\d*\s*$/.test(value);
      case 'score':
        return /^([+-]?INFINITY|\s*[+-]?\d+\s*)$/.test(value);
      case 'idref':
        this.#references.push({ element, attribute, id: value });
        return true;
      case 'id':
        if (this.#ids.has(value)) return false;
        this.#ids.add(value);
        return NC_NAME.test(value);
    }
  }

  references(): void {
    for (const { element, attribute, id } of this.#references)
      if (!this.#ids.has(id))
        this.problem(element, `IDREF attribute ${attribute} references an unknown ID "${id}"`, true);
  }
}

function isWhole(element: Element, alternative: Readonly<Record<string, AttributeType>>): boolean {
  return Object.keys(alternative).every((name) => Object.hasOwn(element.attributes, name));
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

const attributeTypes = new WeakMap<ElementModel, Record<string, AttributeType>>();

function attributeTypesOf(model: ElementModel): Record<string, AttributeType> {
  const types = attributeTypes.get(model) ?? Object.assign({}, model.required, model.optional, ...(model.oneOf ?? []));
  attributeTypes.set(model, types);
  return types;
}
