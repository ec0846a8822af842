import { gzipSync, strFromU8, strToU8 } from 'fflate';
import * as z from 'zod/mini';
import { FILES } from '../../lab/format/mistakes';
import { gunzip, UnpackedSizeError } from '../../lab/format/pack';
import { LabError } from '../../lab/format/problem';
import { CODE_MARK, TEXT_MAX, TOO_LARGE } from './code-text';
import { RefusalError } from './refusal';

/** Packs data into a single word for a chat, a form or an address. */
export function codeOf(value: unknown): string {
  const packed = gzipSync(strToU8(JSON.stringify(value)), { level: 9, mtime: 0 });
  return `${CODE_MARK}${packed.toBase64({ alphabet: 'base64url', omitPadding: true })}.Q`;
}

const anyFormat = z.object({ format: z.int().check(z.minimum(1)) });

/** Parses and validates a code or a JSON text. Throws RefusalError. */
export function readAs<Value>(schema: z.ZodMiniType<Value>, text: string): Value {
  const value = parse(text.trim());
  const { error } = z.safeParse(schema, value);
  // Not the parsed copy: the seal covers unknown fields, and the order of a fault's fields can reach the world.
  if (!error) return value as Value;
  const place = error.issues[0]?.path.join('.');
  // A format that is missing, or no number that a release could have, is damage.
  throw place === 'format' && z.safeParse(anyFormat, value).success
    ? new RefusalError('release')
    : new RefusalError('unreadable', place === 'quorate' ? '' : place);
}

function parse(text: string): unknown {
  if (text === TOO_LARGE) throw new RefusalError('too-large');

  try {
    if (!text.startsWith(CODE_MARK)) return JSON.parse(text);
    const packed = Uint8Array.fromBase64(text.split('.')[1] ?? '', { alphabet: 'base64url' });
    return JSON.parse(strFromU8(gunzip(packed, 'code', TEXT_MAX, FILES.damaged())));
  } catch (error) {
    if (error instanceof UnpackedSizeError) throw new RefusalError('too-large');
    if (error instanceof SyntaxError || error instanceof LabError) throw new RefusalError('unreadable');
    throw error;
  }
}
