import { expect, test } from 'vitest';
import { checkEntries } from './workers';

const entry = { fileName: 'worker.js', isEntry: true, imports: ['shared.js'], dynamicImports: ['engine.js'] };
const engine = { fileName: 'engine.js', isEntry: false, imports: ['shared.js'], dynamicImports: [] };

test("the build fails when a chunk imports a worker's entry", () => {
  expect(() => checkEntries([entry, engine])).not.toThrow();
  expect(() => checkEntries([entry, { ...engine, imports: ['worker.js'] }])).toThrow('engine.js imports');
  expect(() => checkEntries([entry, { ...engine, dynamicImports: ['worker.js'] }])).toThrow('engine.js imports');
});
