const DRAWN = ['task', 'drill', 'exam'] as const;

/** What a learner calls a lab. A drawn task, drill or exam runs as one, whose id is its code. */
export function kindOfLab(id: string): 'lab' | (typeof DRAWN)[number] {
  if (id === 'mock-exam') return 'exam';

  return DRAWN.find((kind) => id.startsWith(`${kind}-`)) ?? 'lab';
}
