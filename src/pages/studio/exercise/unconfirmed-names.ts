import type { NotebookState } from '../../shared/notebook/session';

/** The machines that the author has neither confirmed nor renamed. */
export const unconfirmedNames = ({ exercise, machines }: Pick<NotebookState, 'exercise' | 'machines'>): string[] =>
  exercise?.settings.invented?.filter((name) => machines.includes(name) || exercise.settings.nodes?.includes(name)) ??
  [];
