import type { Plugin } from 'vite';

export function worldCache(): Plugin;
