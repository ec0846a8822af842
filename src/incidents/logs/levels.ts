/** The most severe first. */
export const LEVELS = ['error', 'warning', 'notice', 'info'] as const;

export type Level = (typeof LEVELS)[number];
