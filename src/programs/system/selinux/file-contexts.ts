import { readFileIfThere } from '../../../machine/files';
import type { Machine } from '../../../world/machine';

export const RULES = '/etc/selinux/targeted/contexts/files/file_contexts.local';

export const context = (type = 'unlabeled_t') => `system_u:object_r:${type}:s0`;

/** Types by the patterns of paths. */
export function rulesOf(machine: Machine): Map<string, string> {
  const lines = (readFileIfThere(machine, RULES) ?? '').matchAll(/^(\S+)\s+\w+:\w+:(\w+)/gm);
  return new Map([...lines].map(([, pattern = '', type = '']) => [pattern, type]));
}

export function matcher(pattern: string): RegExp | null {
  try {
    return new RegExp(`^(?:${pattern})$`);
  } catch (error) {
    if (error instanceof SyntaxError) return null;
    throw error;
  }
}
