import type { Rolldown } from 'vite';

export function commandChunks(entry: string, library?: string): Rolldown.OutputOptions;
