import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseDefinition } from './definition';
import { LibvirtError } from './errors';

/** Definitions of networks that libvirt 9.0.0 refuses, and why. */
const COMPLAINTS: readonly { definition: string; reason: string }[] = readFileSync(
  new URL('../fixtures/complaints.jsonl', import.meta.url),
  'utf8',
)
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line));

test('definitions are refused in libvirt’s words, with a mark where it stopped reading', () => {
  for (const { definition, reason } of COMPLAINTS)
    expect(() => parseDefinition(definition, 'network'), definition).toThrow(new LibvirtError(reason));
});
