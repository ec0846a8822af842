import { readFileSync } from 'node:fs';
import { parse } from 'yaml';

const REASONS: Record<string, string> = parse(readFileSync('test/released/left-open.yaml', 'utf8'));

/** `name` is a specimen's path, or a release and the script of a recorded result. */
export const isLeftOpen = (name: string): boolean =>
  Object.hasOwn(REASONS, name.replaceAll('\\', '/').replace(/^test\/released\//, ''));
