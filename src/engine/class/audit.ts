import * as z from 'zod/mini';
import { RefusalError } from './refusal';
import type { Run } from './run';

const FOLDER = '^machines/[^/]+/(volumes/[^/]+/)?root(/entries/[^/]+)*';
const HISTORY = String.raw`${FOLDER}/entries/\.bash_history`;
const number = z.number();

/** Undo keeps the shells' history and changes nothing else. */
const UNDO_WRITES: readonly (readonly [place: RegExp, value: z.ZodMiniType])[] = [
  [/^cause$/, z.null()],
  [/^machines\/[^/]+\/volumes\/[^/]+\/dirty$/, z.literal(true)],
  [new RegExp(`${FOLDER}/mtime$`), number],
  [new RegExp(`${HISTORY}/content$`), z.string()],
  [
    new RegExp(`${HISTORY}$`),
    z.strictObject({
      kind: z.literal('file'),
      content: z.string(),
      mode: z.literal(0o600),
      uid: number,
      gid: number,
      mtime: number,
    }),
  ],
];

/** Patches are not input but claims of the student's engine, so they are checked. Throws RefusalError. */
export function auditPatches({ legs }: Run): void {
  for (const { op, path, value } of legs.flatMap(({ patches = [] }) => patches)) {
    const place = path.map((name) => String(name).replaceAll('/', '%2F')).join('/');
    const fits = UNDO_WRITES.some(([where, what]) => where.test(place) && z.safeParse(what, value).success);
    if (op === 'remove' || !fits) throw new RefusalError('patch', place.replaceAll('/entries', ''));
  }
}
