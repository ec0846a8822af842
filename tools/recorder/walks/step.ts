/** A step of a walk. Faults of power and network have no command. */
export interface WalkStep {
  readonly kind: string;
  readonly node?: string;
  readonly cmd?: string;
}

/** A new walk from a seed, or a recorded one to play again. */
export type Walk = { readonly name: string } & ({ readonly seed: number } | { readonly steps: readonly WalkStep[] });
