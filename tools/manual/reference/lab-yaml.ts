import { labJsonSchema } from '../../../src/lab/format/json-schema';
import { alternativesOf, isFault, isTranslated, propertiesOf, type Schema, typeOf } from '../json-schema';
import { code, page, table } from '../markdown';

const HEADINGS = ['field', 'type', 'meaning'];

interface Field {
  readonly name: string;
  readonly schema: Schema;
  readonly isRequired: boolean;
}

/** The fields of a mapping, also of one that is an entry of a list or one of several forms. */
function fieldsOf(parent: Schema): Field[] {
  if (isFault(parent) || isTranslated(parent)) return [];
  const forms = alternativesOf(parent);
  const isOnlyMapping = forms.filter(({ properties }) => properties).length === 1;
  return forms.flatMap((form) => {
    const entry = form.items ?? form.additionalProperties;
    if (typeof entry === 'object') return fieldsOf(entry as Schema);
    return propertiesOf(form).map(([name, schema]) => ({
      name,
      schema,
      isRequired: isOnlyMapping && form.required?.includes(name) === true,
    }));
  });
}

function rowOf(path: string, { schema, isRequired }: Field): string[] {
  const meaning = (schema.description ?? '').replace(/docs\/reference\/([\w-]+\.md)/g, '[$1]($1)');
  return [code(path) + (isRequired ? ' \\*' : ''), typeOf(schema), meaning];
}

/** A mapping that repeats this many fields of an earlier one only names them. */
const REPEATS_MIN = 5;

const isSameField = (one: Field, other: Field) => JSON.stringify(one) === JSON.stringify(other);

export function labYamlPage(): string {
  /** The fields of each mapping that has been described, by its path. */
  const described = new Map<string, Field[]>();

  function rowsBelow(section: string, prefix: string, parent: Schema): string[][] {
    const fields = fieldsOf(parent);
    const sharedWith = (earlier: Field[]) => fields.filter((field) => earlier.some((each) => isSameField(each, field)));
    const [source, earlier = []] = described.entries().find(([, each]) => sharedWith(each).length >= REPEATS_MIN) ?? [];
    const shared = sharedWith(earlier);
    described.set(`${section}.${prefix}`.slice(0, -1), fields);

    const rows = fields.filter((field) => !shared.includes(field)).flatMap((field) => rowsOf(section, prefix, field));
    if (source === undefined) return rows;

    const names = shared.map(({ name }) => code(name)).join(', ');
    return [...rows, [code(`${prefix}…`), `as in ${code(source)}`, names]];
  }

  function rowsOf(section: string, prefix: string, field: Field): string[][] {
    const path = prefix + field.name;
    const row = rowOf(path, field);
    const inner = fieldsOf(field.schema);
    if (inner.length === 0) return [row];

    const [source] = described.entries().find(([, each]) => JSON.stringify(each) === JSON.stringify(inner)) ?? [];
    return source
      ? [row.with(1, `${row[1]}, as in ${code(source)}`)]
      : [row, ...rowsBelow(section, `${path}.`, field.schema)];
  }

  const fields = fieldsOf(labJsonSchema('en'));
  const sections = fields.filter(({ schema }) => fieldsOf(schema).length > 0);
  const overview = fields.map((field) => {
    const row = rowOf(field.name, field);
    return sections.includes(field) ? row.with(1, `[${row[1]}](#${field.name})`) : row;
  });
  return page('The fields of lab.yaml', [
    'Required fields are marked \\*. [Grading](grading.md) has the details, and [a lab with steps](../instructors/steps.md) has other fields.',
    table(HEADINGS, overview),
    ...sections.flatMap(({ name, schema }) => [`## ${name}`, table(HEADINGS, rowsBelow(name, '', schema))]),
  ]);
}
