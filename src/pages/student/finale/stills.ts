export const prefersStills = (): boolean => matchMedia('(prefers-reduced-motion: reduce)').matches;
