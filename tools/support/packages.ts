import { basename } from 'node:path/posix';
import { GLUE_PLUGINS } from '../../src/agents/stonith/glue-plugins';
import { isSimulatedFenceAgent } from '../../src/agents/stonith/simulated';
import { isRefused, namesIn } from '../../src/kernel/support';
import { catalogue, packagesFor } from '../../src/machine/packages/catalogue';
import { UNSIMULATED_CONTENTS } from '../../src/machine/packages/unsimulated/contents';
import { ABSENT_FENCE_AGENTS } from '../../src/machine/packages/unsimulated/fence-agents';
import { PACKAGE_ALTERNATIVES, UNSIMULATED_PACKAGES } from '../../src/machine/packages/unsimulated/packages';
import { families } from '../../src/programs/families';
import { UNSIMULATED_COMMANDS } from '../../src/programs/system/packages/dnf';
import type { Entry } from '../../src/simulation/support/entries';
import { entry, tableEntries } from './entries';

/** Whether a script only calls a command of dnf that is refused. */
const callsRefusedVerb = (script = '') => isRefused(UNSIMULATED_COMMANDS, /^exec dnf (\S+)/m.exec(script)?.[1] ?? '');

/** Packages with their commands and units. Call `offerPackages` first. */
export function packageEntries(): Entry[] {
  const programs = new Set(['bash', ...families.flatMap((family) => Object.keys(family.programs ?? {}))]);
  const offered = [...catalogue.values()].flatMap(({ name: of, files = [] }) =>
    files.flatMap(({ path, program, content }) => {
      const name = basename(path);
      if (/\/systemd\/system\/[^/]+\.service$/.test(path)) return entry('unit', of, name, true);
      if (!/\/s?bin\/[^/]+$/.test(path)) return [];
      if (/^fence_(?!virtd)/.test(name)) return entry('agent', of, name, isSimulatedFenceAgent(name));
      // A link or a script has content. Any other file without a program is a daemon or a placeholder.
      return entry('command', of, name, (content !== '' && !callsRefusedVerb(content)) || programs.has(program ?? ''));
    }),
  );
  const names = new Set(offered.map(({ name }) => name));
  const lacking = Object.entries(UNSIMULATED_CONTENTS).flatMap(([of, list]) =>
    namesIn(list)
      .filter((name) => !names.has(name))
      .map((name) => entry(/\.(service|socket|timer)$/.test(name) ? 'unit' : 'command', of, name, false)),
  );
  const packages = tableEntries('package', '', {
    works: [...catalogue.keys()].join(' '),
    unsimulated: namesIn(UNSIMULATED_PACKAGES)
      .filter((name) => packagesFor(name).length === 0)
      .join(' '),
    alternatives: PACKAGE_ALTERNATIVES,
  });
  return [
    ...offered,
    ...lacking,
    ...GLUE_PLUGINS.map((name) => entry('agent', 'cluster-glue', name, false)),
    ...ABSENT_FENCE_AGENTS.map((name) => entry('agent', 'fence-agents', name, false)),
    ...packages,
  ];
}
