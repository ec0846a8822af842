import { expect, test } from 'vitest';
import { builtins } from '../shell/bash/builtins';
import { families } from './families';
import { ALIASES as lvmCommands } from './storage/lvm/aliases';

/** Further names of another command. They run the same code, so they have no file of their own. */
const ALIASES = `. : [ a2disconf a2dismod a2dissite a2enconf a2ensite apache2 dir
  fence_eaton_snmp fence_emerson fence_ibmblade fence_idrac fence_ifmib fence_ilo2 fence_ilo3
  fence_ilo4 fence_ilo5 fence_imm fence_ipdu fence_ipmilanplus fence_scsi_check_hardreboot fence_tripplite_snmp
  gunzip ifdown ip6tables mkfs.ext4 readarray vdir zcat zegrep zfgrep`.split(/\s+/);

const paths = Object.keys(import.meta.glob(['./*/*/**/*.ts', '../shell/bash/builtins/*.ts', '!**/*.test.ts']));

/** File names use hyphens where commands use underscores. */
const hyphenated = (name: string) => name.replaceAll('_', '-');

/** The commands for which no file or folder in `folder` has the command's name. */
function withoutFile(commands: readonly string[], folder: RegExp): string[] {
  const names = new Set(
    paths
      .filter((path) => folder.test(path))
      .flatMap((path) => hyphenated(path).replace(/\.ts$/, '').split('/').slice(2)),
  );
  return commands.filter((command) => !names.has(hyphenated(command.replace(/\.sh$/, ''))));
}

test('every command is implemented in a file or folder of its name', () => {
  const missing = [
    ...families.flatMap(({ name, programs = {} }) =>
      withoutFile(Object.keys(programs), new RegExp(`^\\./[^/]+/${name}/`)),
    ),
    ...withoutFile(lvmCommands, /\/lvm\/commands\//),
    ...withoutFile(Object.keys(builtins), /\/builtins\//),
  ];
  expect([...new Set(missing)].sort()).toEqual(ALIASES);
});
