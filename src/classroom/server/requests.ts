import type { Context } from 'hono';
import * as z from 'zod/mini';
import { ClassError, type ClassProblem } from '../live/protocol';

/** Throws ClassError. */
export function parse<Value>(
  schema: z.ZodMiniType<Value>,
  body: Buffer | string,
  problem: ClassProblem = 'invalid',
): Value {
  try {
    return z.parse(schema, JSON.parse(body.toString()));
  } catch (error) {
    throw error instanceof SyntaxError || error instanceof z.core.$ZodError ? new ClassError(problem) : error;
  }
}

/** Throws ClassError. */
export function numberIn({ req }: Context, name: string): number {
  const value = Number(req.query(name));
  if (!Number.isFinite(value)) throw new ClassError('invalid');
  return value;
}
