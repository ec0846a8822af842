/** A rule that the simulator's own logic guarantees was broken. This is always a bug here, never the result of a user's input. */
export class InvariantError extends Error {
  constructor(rule: string) {
    super(`internal error: invariant violated: ${rule}`);
    this.name = 'InvariantError';
  }
}

/** Throws InvariantError unless the condition holds. `rule` states what must be true. */
export function invariant(condition: boolean, rule: string): asserts condition {
  if (!condition) throw new InvariantError(rule);
}
