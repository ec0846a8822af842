import type { Plugin } from 'vite';

export function contentFiles(): Plugin;
export function readText(file: string): string;
