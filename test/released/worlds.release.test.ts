import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { importWorld } from '../../src/engine/persistence/import-world';
import { storedWorlds, trimmed, type WorldFacts } from './stored';
import { Visit } from './visit';

async function expectIntact(visit: Visit, { facts, goals, goon }: WorldFacts): Promise<void> {
  for (const { node, cmd, out } of facts) expect(trimmed(await visit.type(node, cmd)), cmd).toBe(trimmed(out));

  await visit.expectVerdicts(goals);
  await visit.expectOutputs(goon);
  expect(visit.failures).toEqual([]);
}

for (const { name, stem, ...world } of storedWorlds()) {
  test(`${name} opens from its file`, async () => {
    const visit = await Visit.open();
    const answer = await importWorld(readFileSync(`${stem}.json.gz`), visit.engine.options.factory, visit.importedLabs);

    expect(answer.error).toBeNull();
    await expectIntact(visit, world);
  });

  test(`${name} opens from the browser's storage`, async () => {
    const { stores } = JSON.parse(gunzipSync(readFileSync(`${stem}.indexeddb.json.gz`)).toString());

    await expectIntact(await Visit.open(stores.worlds), world);
  });
}
