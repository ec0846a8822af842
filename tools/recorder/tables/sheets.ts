// The sheets of the tables of edits and symptoms, which test/recordings/tables/README.md describes.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { z } from 'zod';

export const TABLES_FOLDER = 'test/recordings/tables';
export const TABLES = ['edits', 'symptoms', 'documented'] as const;

const readingSchema = z.union([
  z.strictObject({ status: z.literal(true) }),
  z.strictObject({ has: z.string() }),
  z.strictObject({ match: z.string() }),
  z.strictObject({ number: z.string(), within: z.number() }),
]);

const lookSchema = z.strictObject({
  on: z.string(),
  run: z.string().trim(),
  wait: z.number().optional(),
  limit: z.number().default(60),
  read: z.record(z.string(), readingSchema).optional(),
});

const rowSchema = z.strictObject({
  steps: z.string().default(''),
  looks: z.array(z.string()).optional(),
  undo: z.string().default(''),
  fresh: z.boolean().default(false),
  differs: z.record(z.string(), z.string()).default({}),
  // In place of a recording, for the table `documented`.
  source: z.string().optional(),
  expected: z.record(z.string(), z.union([z.string(), z.number(), z.boolean()])).optional(),
});

// Other keys are allowed here, since a sheet may need a place for YAML's anchors.
const sheetSchema = z.object({
  about: z.string(),
  nodes: z.array(z.string()),
  kernels: z.boolean().default(false),
  image: z.enum(['labs', 'guests']).default('labs'),
  world: z.enum(['bare', 'after-mirror']).optional(),
  files: z.record(z.string(), z.string()).default({}),
  setup: z.string().default(''),
  before: z.string().default(''),
  after: z.string().default(''),
  reset: z.string().default(''),
  looks: z.record(z.string(), lookSchema),
  rows: z.record(z.string(), rowSchema),
});

export type Reading = z.infer<typeof readingSchema>;
export type Row = z.infer<typeof rowSchema> & { readonly name: string };
export type Sheet = Omit<z.infer<typeof sheetSchema>, 'rows'> & { readonly id: string; readonly rows: readonly Row[] };

/** A look on one node. */
export type Look = Omit<z.infer<typeof lookSchema>, 'on'> & { readonly name: string; readonly node: string };

/** `id` is `TABLE/NAME`. */
export function readSheet(id: string): Sheet {
  const path = join(TABLES_FOLDER, `${id}.yaml`);
  if (!existsSync(path)) throw new Error(`${path}: no such sheet`);

  const { data, error } = sheetSchema.safeParse(parse(readFileSync(path, 'utf8'), { merge: true, maxAliasCount: -1 }));
  if (!data) throw new Error(`${path}:\n${z.prettifyError(error)}`);
  return { ...data, id, rows: Object.entries(data.rows).map(([name, row]) => ({ ...row, name })) };
}

export function readSheets(table: (typeof TABLES)[number]): Sheet[] {
  const folder = join(TABLES_FOLDER, table);
  const files = existsSync(folder) ? readdirSync(folder).sort() : [];
  return files.flatMap((file) => (file.endsWith('.yaml') ? readSheet(`${table}/${file.replace(/\.yaml$/, '')}`) : []));
}

export function looksOf(sheet: Sheet, row: Row): Look[] {
  return (row.looks ?? Object.keys(sheet.looks)).flatMap((name) => {
    const look = sheet.looks[name];
    if (!look) throw new Error(`${sheet.id}:${row.name}: there is no look named ${name}`);

    const { on, wait, ...rest } = look;
    return on.split(/, */).map((node, index) => ({ ...rest, name, node, wait: index === 0 ? wait : undefined }));
  });
}
