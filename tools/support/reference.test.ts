// After changing a declaration, update the generated files with `npm run generate`.
import { expect, test } from 'vitest';
import { offerPackages } from '../../src/programs/families';
import { storeReference } from '../../src/simulation/support/entries';
import { agentEntries, unsimulatedParameters } from './agents';
import { manualEntries, optionEntries, pythonEntries, verbEntries } from './commands';
import { packageEntries } from './packages';
import { realNames } from './setting-files';
import { settingEntries } from './settings';

const json = (value: unknown) => `${JSON.stringify(value, null, 2)}\n`;

test('the reference matches the declarations (update it with `npm run generate`)', async () => {
  await offerPackages();
  const packaged = packageEntries();
  const commands = packaged
    .filter(({ kind, state }) => kind === 'command' && state === 'works')
    .map(({ name }) => name);
  const declared = [...optionEntries(commands), ...(await verbEntries())];
  const entries = [
    ...packaged,
    ...declared,
    ...manualEntries(declared),
    ...pythonEntries(),
    ...agentEntries(),
    ...settingEntries(),
  ];
  await expect(json(storeReference(entries))).toMatchFileSnapshot('../../src/simulation/support/reference.json');
});

test("httpd's directives are those of the real one", async () => {
  await expect(json(realNames('httpd.conf').join(' '))).toMatchFileSnapshot(
    '../../src/servers/httpd/directive-names.json',
  );
});

test("the list of parameters that agents don't read matches their sources", async () => {
  await expect(json(unsimulatedParameters())).toMatchFileSnapshot('../../src/agents/facts/unsimulated-parameters.json');
});
