/** A broken liveness rule. While a walk is shrunk, it must go on breaking the same one. */
export class Violation extends Error {
  constructor(
    readonly rule: string,
    detail: string,
  ) {
    super(`${rule}: ${detail}`);
  }
}
