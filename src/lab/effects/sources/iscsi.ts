import { targetFacts } from '../../../analysis/facts/san';
import { produce } from '../../../kernel/draft';
import { suppress } from '../../../kernel/expected-errors';
import { entryOf } from '../../../kernel/records';
import { peekInode, readFileIfThere } from '../../../machine/files';
import { ADMINISTRATOR_PATH } from '../../../machine/unitload';
import { type NodeRecord, nodeRecords } from '../../../programs/storage/iscsi/database';
import { configuredName, NAME_FILE, setting } from '../../../servers/iscsid/settings';
import { LioError, lioOf, saveFile } from '../../../servers/lio/state';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import { type Entries, sizeText } from '../../grading/state/entries';
import { targetEntries } from '../../grading/state/storage';
import { parsers } from '../parsers/installed';
import { paired } from '../readings';
import { startsAtBoot } from './services';
import type { Source } from './source';

function* entriesOf(machine: Machine): Entries {
  const { backstores, targets } = lioOf(machine);
  for (const { id, size } of backstores) yield [`backstore ${id}`, sizeText(size / 2 ** 20)];
  yield* targetEntries(machine);

  for (const { wwn, groups } of targets)
    for (const { address, port } of groups.flatMap(({ portals }) => portals))
      yield [`target ${wwn} portal ${address}:${port}`, true];
}

/** What the target's own loader makes of the saved configuration, in a copy of the world. */
function restoredEntries(machine: Machine, world: World): Entries {
  const text = readFileIfThere(machine, saveFile(machine));
  if (text === undefined) return [];

  const { restoreConfig } = parsers().target;
  let entries: Entries = [];
  produce(world, (draft) => {
    const copy = entryOf(draft.machines, machine.name) as Machine;
    suppress(LioError, () => {
      restoreConfig(draft, copy, text, { clears: true });
      entries = [...entriesOf(copy)];
    });
  });
  return entries;
}

export const targets: Source = {
  topics: ['backstore', 'target', 'saveconfig'],
  paths: ['/etc/target', '/etc/rtslib-fb-target'],
  inputs: (machine) => [machine.lio, peekInode(machine, ADMINISTRATOR_PATH)],
  *read(machine, world) {
    const isRestored = ['target.service', 'rtslib-fb-targetctl.service'].some((unit) => startsAtBoot(machine, unit));
    yield* paired(entriesOf(machine), isRestored ? restoredEntries(machine, world) : []);

    if (targetFacts(machine).saved) yield { key: 'saveconfig', now: isRestored || 'unused' };
  },
};

const sessionKey = ({ target, portal }: NodeRecord) => `session ${target} ${portal.address}`;

export const initiator: Source = {
  topics: ['initiator', 'session'],
  paths: [NAME_FILE, '/var/lib/iscsi', '/etc/iscsi/nodes', '/etc/iscsi/send_targets'],
  inputs: (machine) => [machine.iscsi, peekInode(machine, ADMINISTRATOR_PATH)],
  *read(machine) {
    const name = configuredName(machine);
    yield { key: 'initiator name', now: (machine.iscsi?.daemon?.name ?? name) || false, boot: name || false };

    const sessions = machine.iscsi?.sessions.filter(({ state }) => state === 'LOGGED_IN') ?? [];
    const logsIn = ['iscsi.service', 'open-iscsi.service'].some((unit) => startsAtBoot(machine, unit));
    const automatic = nodeRecords(machine).filter((record) => logsIn && setting(record, 'startup') === 'automatic');
    yield* paired(
      sessions.map((session) => [sessionKey(session), true] as const),
      automatic.map((record) => [sessionKey(record), true] as const),
    );
  },
};
