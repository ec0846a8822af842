import type { NotebookState } from '../../shared/notebook/session';

/** The made-up names that the author has neither kept nor changed. */
export const unconfirmedNames = ({ exercise, machines }: Pick<NotebookState, 'exercise' | 'machines'>): string[] =>
  machines.filter((name) => exercise?.settings.invented?.includes(name));
