/** Resource limits of a lab. docs/reference/limits.md lists them for authors. */
export const LIMITS = {
  files: 200,
  /** Bytes of all files together; of their zip too. */
  bytes: 8 * 2 ** 20,
  /** Characters of lab.yaml, of a text and of a script. */
  text: 200_000,
  /** Characters of a saved world, unpacked. */
  world: 32 * 2 ** 20,
  /** Entries of any list in lab.yaml. */
  entries: 200,
  /** Commands of a script. */
  commands: 500,
  /** Simulated seconds of any one wait. */
  seconds: 86_400,
  /** Characters of an expression, regular or CEL. */
  expression: 4_000,
} as const;
