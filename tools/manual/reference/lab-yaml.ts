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

export function labYamlPage(): string {
  /** Where each field with fields of its own was first described. */
  const described = new Map<string, string>();
  const rowsBelow = (section: string, prefix: string, parent: Schema): string[][] =>
    fieldsOf(parent).flatMap((field) => {
      const path = prefix + field.name;
      const row = rowOf(path, field);
      if (fieldsOf(field.schema).length === 0) return [row];
      const shape = JSON.stringify(fieldsOf(field.schema));
      const earlier = described.get(shape);
      if (earlier) return [row.with(1, `as ${code(earlier)}`)];
      described.set(shape, `${section}.${path}`);
      return [row, ...rowsBelow(section, `${path}.`, field.schema)];
    });

  const fields = fieldsOf(labJsonSchema('en'));
  const sections = fields.filter(({ schema }) => fieldsOf(schema).length > 0);
  const overview = fields.map((field) => {
    const row = rowOf(field.name, field);
    return sections.includes(field) ? row.with(1, `[${row[1]}](#${field.name})`) : row;
  });
  return page('The fields of lab.yaml', [
    'Required fields are marked \\*. [Grading](grading.md) has the details.',
    table(HEADINGS, overview),
    ...sections.flatMap(({ name, schema }) => [`## ${name}`, table(HEADINGS, rowsBelow(name, '', schema))]),
  ]);
}
